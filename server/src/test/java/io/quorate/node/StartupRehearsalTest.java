package io.quorate.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.log.directory.DataDirectory;
import io.quorate.node.config.Environment;
import io.quorate.node.config.InvalidVariableException;
import io.quorate.node.config.NodeConfig;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class StartupRehearsalTest {
  @TempDir private Path data = Path.of("");
  private Supplier<RehearsalPace> pace = () -> RehearsalPace.FULL;
  private int laterAttempts;

  @Test
  void onlyTheFirstStartWaits() throws Exception {
    assertThat(appliesWith(Map.of("ROLE", "follower"))).isTrue();

    DataDirectory.open(data, 1, 1).close();

    assertThat(appliesWith(Map.of("ROLE", "follower"))).isFalse();
  }

  @Test
  void leaderWaitsOnlyIfItHasFollowers() throws InvalidVariableException {
    assertThat(appliesWith(Map.of("ROLE", "leader", "FOLLOWER_URLS", "http://127.0.0.1:1")))
        .isTrue();
    assertThat(appliesWith(Map.of("ROLE", "leader"))).isFalse();
  }

  @Test
  void nodeWithoutElectionsDoesNotWait() throws InvalidVariableException {
    assertThat(appliesWith(Map.of("FAILOVER", "manual"))).isFalse();
    assertThat(appliesWith(Map.of("DATA_DIR", ""))).isFalse();
  }

  @Test
  void rehearsalThatOutlastsTheLimitStopsBeforeTheNextBegins() {
    CompletableFuture<Boolean> slow = new CompletableFuture<>();
    CompletionStage<Boolean> next = attemptAfter(slow);
    assertThat(pace.get()).isEqualTo(RehearsalPace.STOPPED);
    assertThat(laterAttempts).isZero();

    slow.complete(false);

    assertThat(laterAttempts).isOne();
    assertThat(next).isCompletedWithValue(true);
  }

  @Test
  void declinedRehearsalIsLeftForLater() {
    assertThat(attemptAfter(CompletableFuture.completedFuture(false))).isCompletedWithValue(true);
    assertThat(laterAttempts).isOne();
  }

  @Test
  void finishedOrFailedRehearsalIsNotRepeated() {
    assertThat(attemptAfter(CompletableFuture.completedFuture(true))).isCompletedWithValue(true);
    assertThat(attemptAfter(CompletableFuture.failedFuture(new IllegalStateException())))
        .isCompletedWithValue(true);
    assertThat(laterAttempts).isZero();
  }

  private CompletionStage<Boolean> attemptAfter(CompletableFuture<Boolean> outcome) {
    RehearsalTrigger.Attempt later =
        allowed -> {
          laterAttempts++;
          return CompletableFuture.completedFuture(true);
        };
    return run(outcome).orElse(later).start(() -> RehearsalPace.REDUCED);
  }

  private StartupRehearsal run(CompletableFuture<Boolean> outcome) {
    return StartupRehearsal.run(
        allowed -> {
          assertThat(allowed.get()).isEqualTo(RehearsalPace.FULL);
          pace = allowed;
          return outcome;
        },
        Duration.ofMillis(1));
  }

  private boolean appliesWith(Map<String, String> settings) throws InvalidVariableException {
    Map<String, String> variables = new HashMap<>(settings);
    variables.putIfAbsent("DATA_DIR", data.toString());
    return StartupRehearsal.appliesTo(NodeConfig.read(new Environment(variables)));
  }
}
