package io.quorate.it.deployment;

import static org.assertj.core.api.Assertions.assertThat;

import com.github.dockerjava.api.model.Ports;
import io.quorate.it.Nodes;
import io.quorate.it.support.client.Access;
import io.quorate.it.support.cluster.ClusterPlan;
import io.quorate.it.support.container.ContainerCluster;
import io.quorate.it.support.container.ContainerNode;
import io.quorate.it.support.container.OnContainers;
import io.quorate.it.support.util.Eventually;
import io.quorate.it.support.util.Timed;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.testcontainers.containers.Container;

/** The image that users run, and what its containers may do. */
@OnContainers
final class ImageIT {

  private static final int STOP_SECONDS = 10;

  @RegisterExtension private final Nodes nodes = new Nodes();

  @Test
  @Tag("tls")
  void nodesUseEpollUnderAReadOnlyRootAndWithoutCapabilities() {
    ContainerCluster cluster = nodes.containers(ClusterPlan.of(1), 1);
    for (ContainerNode node : List.of(cluster.leader(), cluster.follower(1))) {
      assertThat(node.client().status().path("transport").asText()).isEqualTo("epoll");
      if (Access.isSecured()) {
        assertThat(node.printed()).contains("TLS is REQUIRED, provided by BoringSSL");
      }
      // The node's initial heap would not fit twice, nor could its agent start again.
      Container.ExecResult status =
          node.run("env", "JAVA_TOOL_OPTIONS=-Xms1t -javaagent:none", "quorate", "status");
      assertThat(status.getStdout()).as(status.getStderr()).contains(cluster.leader().id());
      assertThat(node.run("java", "-jar", "/opt/quorate/server.jar", "--help").getStdout())
          .contains("DATA_DIR");
      assertThat(node.run("cat", "/opt/quorate/third-party/io.netty/NOTICE").getStdout())
          .contains("The Netty Project");
      assertThat(node.run("id", "-u").getStdout().strip()).isNotEqualTo("0");
      assertThat(node.run("cat", "/proc/1/status").getStdout())
          .containsPattern("CapEff:\\s+0000000000000000\n")
          .containsPattern("CapBnd:\\s+0000000000000000\n")
          .containsPattern("NoNewPrivs:\\s+1\n");
      assertThat(node.run("touch", "/opt/quorate/new").getStderr()).contains("Read-only");
      assertThat(node.run("bash", "-c", "cp /bin/true /tmp && /tmp/true").getStderr())
          .contains("Permission denied");
      assertThat(publishedAt(node)).containsExactly("127.0.0.1");
    }
  }

  @Test
  void nodesStartFromAClassCacheThatHoldsNoMachineCode() {
    ContainerCluster cluster = nodes.containers(ClusterPlan.of(1), 1);
    String entry = cluster.leader().run("cat", "/proc/1/cmdline").getStdout().replace('\0', ' ');
    assertThat(entry).contains("java ", "-XX:AOTCache=");

    // Adapter caching is turned back on, so that Java would report any code in the cache.
    String options =
        "-XX:AOTMode=on -XX:+AOTAdapterCaching -Xlog:class+load,aot+codecache+init -jar ";
    Container.ExecResult strict =
        cluster.leader().run("bash", "-c", entry.replace("-jar ", options) + " --version");

    assertThat(strict.getExitCode()).as("%s", strict.getStderr()).isZero();
    assertThat(strict.getStderr()).isEmpty();
    assertThat(strict.getStdout().lines())
        .anyMatch(line -> line.endsWith("io.quorate.cli.Main source: shared objects file"))
        .noneMatch(line -> line.contains("AOT code entries"));
    assertThat(strict.getStdout().lines())
        .as("the cache has the classes of a follower and of its rehearsal")
        .anyMatch(line -> line.endsWith(".ReplicationResponse source: shared objects file"))
        .anyMatch(line -> line.endsWith(".InProcessChannels$Server source: shared objects file"));
  }

  private static List<String> publishedAt(ContainerNode node) {
    return node.inspect().getNetworkSettings().getPorts().getBindings().values().stream()
        .filter(Objects::nonNull)
        .flatMap(Arrays::stream)
        .map(Ports.Binding::getHostIp)
        .toList();
  }

  @Test
  void healthCheckStartsNoJvmAndTheNodeStopsOnSigterm() throws Exception {
    ContainerCluster cluster = nodes.unstarted(ClusterPlan.of(1), 1);
    ContainerNode node = cluster.follower(1);
    Timed.run("a node was ready after", node::start);
    Timed.run(
        "the node was healthy after",
        () ->
            Eventually.asserted(
                () ->
                    assertThat(node.inspect().getState().getHealth().getStatus())
                        .isEqualTo("healthy")));
    List<String> check =
        Objects.requireNonNull(
            Objects.requireNonNull(node.inspect().getConfig().getHealthcheck()).getTest());
    assertThat(check).startsWith("CMD").hasSize(2).noneMatch(word -> word.contains("java"));
    assertThat(node.run("cat", check.get(1)).getStdout()).contains("/livez").doesNotContain("java");

    node.stop(STOP_SECONDS);

    assertThat(node.awaitExit()).as("137 if the engine had to kill the node").isZero();
    assertThat(node.printed()).contains("listening on").doesNotContainIgnoringCase("warning");
  }
}
