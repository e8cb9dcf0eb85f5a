package io.quorate.loadgen.grader.external;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.loadgen.engine.client.HttpClient;
import io.quorate.loadgen.engine.client.StopSignal;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The commands note each restart. The file {@code alone} exists after one of only the leader. */
final class LeaderRestartTest {
  private static final String LEADER = "echo leader {w} >>restarts; : >alone";
  private static final List<String> FALLBACK = List.of("all 3", "leader 2", "all 2", "all 1");

  @AutoClose private final ScriptedStore store = new ScriptedStore();
  @AutoClose private final HttpClient http = new HttpClient();
  private final Path directory;

  LeaderRestartTest(@TempDir Path directory) throws IOException {
    this.directory = directory;
  }

  private boolean restartedAlone() {
    return Files.exists(directory.resolve("alone"));
  }

  private List<String> restarts(String leaderScript, String target) throws Exception {
    Path path =
        Files.writeString(
            directory.resolve("target"),
            target + "quorum.command = sh -c 'echo all {w} >>restarts; rm -f alone'");
    var owner =
        new TargetFile.Owner(
            Duration.ZERO,
            Map.of("PATH", "/usr/bin:/bin"),
            List.of(),
            List.of(),
            List.of("sh", "-c", leaderScript));
    TargetFile file = TargetFile.ownedBy(owner, path);
    var stop = new StopSignal();
    var client = new StoreClient(http, file, Duration.ofMinutes(1), stop);
    var commands =
        new StoreCommands(directory.resolve("log"), file.startup, owner, stop, line -> {});
    var running =
        new RunningStore(file, client, commands, new QuorumSwitch(file, client, commands), 3);
    running.switchTo(2);
    running.switchTo(1);
    assertThat(running.quorum()).isOne();
    return Files.readAllLines(directory.resolve("restarts"));
  }

  @Test
  void onlyTheLeaderRestartsIfItsWritesStillReachAllFollowers() throws Exception {
    assertThat(restarts(LEADER, store.targetText()))
        .containsExactly("all 3", "leader 2", "leader 1");
  }

  @Test
  void allRestartIfOneFollowerIgnoresTheNewLeadersVersions() throws Exception {
    store.reachesAll = () -> !restartedAlone();
    assertThat(restarts(LEADER, store.targetText())).isEqualTo(FALLBACK);
  }

  @Test
  void allRestartIfTheNewLeaderHasNoFollowers() throws Exception {
    store.confirms = number -> !restartedAlone();
    assertThat(restarts(LEADER, store.targetText())).isEqualTo(FALLBACK);
  }

  @Test
  void allRestartIfTheCommandFails() throws Exception {
    assertThat(restarts(LEADER + "; exit 1", store.targetText())).isEqualTo(FALLBACK);
  }

  @Test
  void allRestartIfTheFollowersCannotBeRead() throws Exception {
    assertThat(restarts(LEADER, store.targetText().replaceFirst("followers.*", "followers = 2")))
        .containsExactly("all 3", "all 2", "all 1");
  }
}
