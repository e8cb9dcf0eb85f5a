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
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class StartupRehearsalTest {
  @TempDir private Path data = Path.of("");
  private Supplier<RehearsalPace> pace = () -> RehearsalPace.STOPPED;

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
  void rehearsalThatOutlastsTheLimitGivesWayToClients() {
    assertThat(await(new CompletableFuture<>())).isTrue();
    assertThat(pace.get()).isEqualTo(RehearsalPace.REDUCED);
  }

  @Test
  void onlyADeclinedRehearsalIsLeftForLater() {
    assertThat(await(CompletableFuture.completedFuture(false))).isFalse();
    assertThat(await(CompletableFuture.completedFuture(true))).isTrue();
    assertThat(await(CompletableFuture.failedFuture(new IllegalStateException()))).isTrue();
  }

  private boolean await(CompletableFuture<Boolean> outcome) {
    return StartupRehearsal.await(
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
