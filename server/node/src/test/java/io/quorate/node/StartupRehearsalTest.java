package io.quorate.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;

import io.quorate.log.directory.DataDirectory;
import io.quorate.node.config.Environment;
import io.quorate.node.config.InvalidVariableException;
import io.quorate.node.config.NodeConfig;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class StartupRehearsalTest {
  @TempDir private Path data = Path.of("");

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
    assertThat(appliesWith(Map.of("DATA_DIR", "none"))).isFalse();
  }

  @Test
  void aotCacheIsRecognized() {
    assertThat(StartupRehearsal.namesAotCache(List.of("-Xmx1g", "-XX:AOTCache=a"))).isTrue();
  }

  @Test
  void neitherATrainingNorAnUnlinkedClassCacheCountsAsAnAotCache() {
    List<String> options =
        List.of("-XX:AOTCacheOutput=a", "-XX:ArchiveClassesAtExit=a", "-XX:SharedArchiveFile=a");

    assertThat(StartupRehearsal.namesAotCache(options)).isFalse();
  }

  @Test
  void rehearsalThatOutlastsTheLimitIsCancelled() {
    CompletableFuture<Void> slow = new CompletableFuture<>();

    StartupRehearsal.await(slow, Duration.ofMillis(1));

    assertThat(slow).isCancelled();
  }

  @Test
  void failedRehearsalNeitherDelaysNorFailsTheStart() {
    CompletableFuture<Void> failed = CompletableFuture.failedFuture(new IllegalStateException());

    assertThatNoException().isThrownBy(() -> StartupRehearsal.await(failed, Duration.ofDays(1)));
  }

  private boolean appliesWith(Map<String, String> settings) throws InvalidVariableException {
    Map<String, String> variables = new HashMap<>(settings);
    variables.put("BIND_ADDRESS", "0.0.0.0");
    variables.putIfAbsent("DATA_DIR", data.toString());
    return StartupRehearsal.appliesTo(NodeConfig.read(new Environment(variables)));
  }
}
