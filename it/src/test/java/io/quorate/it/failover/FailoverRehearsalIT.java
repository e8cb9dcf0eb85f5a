package io.quorate.it.failover;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.it.Nodes;
import io.quorate.it.support.cluster.ClusterPlan;
import io.quorate.it.support.process.ProcessCluster;
import io.quorate.it.support.process.ProcessNode;
import io.quorate.it.support.util.Eventually;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/** Nodes load the code of a failover before they need it. */
@EnabledOnOs(OS.LINUX) // reads the names of threads from /proc
@Isolated("on a busy machine, the rehearsal outlasts its limit")
final class FailoverRehearsalIT {
  @RegisterExtension private final Nodes nodes = new Nodes();
  @TempDir private Path classLogs = Path.of("");

  @Test
  void onlyNodesOfANewClusterRehearseAndDoSoBeforeTheyJoin() throws IOException {
    // This read lease is not shortened, so a busy machine causes no election before the kill.
    ProcessCluster cluster =
        nodes.processes(
            ClusterPlan.withDisks(2)
                .withElections()
                .withHeap(256)
                .everywhere("LEASE_MS", "2500")
                .everywhere(ProcessNode.OWN_JVM_OPTIONS, jvmOptions()));
    Eventually.asserted(
        () ->
            assertThat(cluster.leader().client().put("real", "value", "w=all").status())
                .isEqualTo(200));
    assertThat(rehearsedBeforeJoining(cluster.leader())).as("new leader").isTrue();
    assertThat(rehearsedBeforeJoining(cluster.follower(1))).as("new follower").isTrue();

    assertFailoverLoadsFewClasses(
        cluster.leader(), List.of(cluster.follower(1), cluster.follower(2)));

    ProcessNode restarted = cluster.leader();
    restarted.start();
    assertThat(loadedClasses(restarted))
        .anyMatch(line -> line.contains("NodeLogContext"))
        .noneMatch(line -> line.contains("InProcessChannels"));

    restarted.kill();
    restarted.wipe();
    restarted.start();
    assertThat(restarted.printedSinceStart())
        .containsOnlyOnce("joins without a failover rehearsal");
  }

  private void assertFailoverLoadsFewClasses(ProcessNode leader, List<ProcessNode> followers)
      throws IOException {
    Eventually.asserted(() -> assertConfirmsAWrite(leader));
    Map<ProcessNode, Integer> loadedBefore = new HashMap<>();
    for (ProcessNode follower : followers) {
      Eventually.asserted(() -> assertThat(hasRehearsed(follower)).as("has rehearsed").isTrue());
      assertThat(follower.printed())
          .doesNotContain("InProcessChannels", "Exception", "rehearsal")
          .doesNotContainPattern("127\\.0\\.0\\.1:[123]\\b");
      assertThat(follower.client().value("key", "consistency=local"))
          .as("the rehearsal's key")
          .isEmpty();
      loadedBefore.put(follower, loadedClasses(follower).size());
    }

    leader.kill();
    Eventually.asserted(
        () -> assertThat(followers).anySatisfy(FailoverRehearsalIT::assertConfirmsAWrite));

    for (Map.Entry<ProcessNode, Integer> before : loadedBefore.entrySet()) {
      assertThat(loadedClasses(before.getKey()).stream().skip(before.getValue()))
          .hasSizeLessThan(50);
    }
  }

  private static void assertConfirmsAWrite(ProcessNode node) {
    assertThat(node.client().put("real", "value", "").status()).isEqualTo(200);
  }

  private String jvmOptions() {
    return "-Xlog:class+load:file=" + classLogs.resolve("%p");
  }

  /** Only the real node has a log context, which it installs just before it joins its cluster. */
  private boolean rehearsedBeforeJoining(ProcessNode node) throws IOException {
    String classes = String.join("\n", loadedClasses(node));
    assertThat(classes).contains("NodeLogContext");
    return classes.substring(0, classes.indexOf("NodeLogContext")).contains("InProcessChannels");
  }

  private List<String> loadedClasses(ProcessNode node) throws IOException {
    return Files.readAllLines(classLogs.resolve(Long.toString(node.processId())));
  }

  /** Whether the rehearsal has started its nodes, and its threads have ended. */
  private boolean hasRehearsed(ProcessNode node) throws IOException {
    if (loadedClasses(node).stream().noneMatch(line -> line.contains("InProcessChannels"))) {
      return false;
    }
    try (DirectoryStream<Path> threads =
        Files.newDirectoryStream(Path.of("/proc/" + node.processId() + "/task"))) {
      for (Path thread : threads) {
        if (Files.readString(thread.resolve("comm")).startsWith("rehearsal")) {
          return false;
        }
      }
      return true;
    } catch (IOException threadEnded) {
      return false;
    }
  }
}
