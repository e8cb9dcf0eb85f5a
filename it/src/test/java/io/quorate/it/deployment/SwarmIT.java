package io.quorate.it.deployment;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.it.manual.Runs;
import io.quorate.it.manual.ShellBlock;
import io.quorate.it.manual.Terminal;
import io.quorate.it.support.client.NodeClient;
import io.quorate.it.support.client.Response;
import io.quorate.it.support.cluster.Leadership;
import io.quorate.it.support.container.NodeImage;
import io.quorate.it.support.container.OnContainers;
import io.quorate.it.support.util.Command;
import io.quorate.it.support.util.Eventually;
import io.quorate.it.support.util.Jars;
import io.quorate.it.support.util.Timed;
import io.quorate.it.support.workload.ClusterClient;
import io.quorate.it.support.workload.History;
import io.quorate.it.support.workload.HistoryAssertions;
import io.quorate.it.support.workload.ReadLoad;
import io.quorate.it.support.workload.RecordingWriter;
import io.quorate.it.support.workload.TimedSteps;
import io.quorate.it.support.workload.WriteLoad;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.opentest4j.TestAbortedException;

/** The shipped stack on three machines and a spare. No operator intervenes. */
@OnContainers
@Tag("swarm")
@Isolated
@Tag("soak")
final class SwarmIT {

  /** After this long, a client tries another machine. */
  private static final Duration CLIENT_LIMIT = Duration.ofSeconds(1);

  private static final String PAGE = "docs/operate/deploy.md";
  private static final String NEXT_IMAGE = "quorate:next";
  private static final String DEPLOY = "docker stack deploy -c docker-stack.yml quorate";

  private final History history = new History();

  @Test
  @Timeout(value = 40, unit = TimeUnit.MINUTES)
  @Runs(
      page = PAGE,
      blocks = {"stack deploy", "quorate=yes d"})
  void anyMachineCanFailAndIsReplacedByTheSpare(@TempDir Path files) throws IOException {
    Optional<String> unavailable = Swarm.unavailableReason();
    if (unavailable.isPresent()) {
      System.out.println("the test on Swarm is skipped: " + unavailable.get());
      throw new TestAbortedException(unavailable.get());
    }
    try (Swarm swarm = new Swarm(files)) {
      List<Machine> all = swarm.start(List.of("a", "b", "c", "d"), NodeImage.name());
      List<Machine> first = all.subList(0, 3);
      try (Terminal terminal = swarm.terminal()) {
        terminal.replacing("registry.example/quorate:" + Jars.VERSION, NodeImage.name());
        assertThat(terminal.enter("CLUSTER_URLS=http://a:8080 " + DEPLOY).printed())
            .contains("then set OPEN_PORT");
        terminal.run(ShellBlock.of(PAGE, "stack deploy"));
        Timed.run("deployed until healthy", () -> awaitNodes(first, NodeImage.name()));
        terminal.run(ShellBlock.of(PAGE, "quorate=yes d"));
        assertOneAddressAcceptsWrites(all.get(3));
        changeUnderLoad(swarm, terminal, all, first);
      }

      List<Machine> nodes = awaitNodes(all, NEXT_IMAGE);
      NodeClient leader = Leadership.awaitSettled(nodes, Swarm.WAIT_LIMIT).client();
      assertThat(leader.convergence("20s").toString()).contains("\"converged\":true");
      assertThat(leader.read("first", "consistency=confirmed").status()).isEqualTo(200);
      assertThat(nodes).noneMatch(Leadership::isUnclean);
      HistoryAssertions.assertConsistent(nodes, history);
      System.out.println(history.operations().size() + " operations checked");
      assertRemovedNodeGetsNoClients(nodes);
    }
  }

  private void changeUnderLoad(
      Swarm swarm, Terminal terminal, List<Machine> all, List<Machine> first) {
    WriteLoad.Shape shape = WriteLoad.Shape.of("key-", 1_000, 2, 1).withDeletes(10);
    ClusterClient client = ClusterClient.of(all.stream().map(Machine::client).toList());
    try (WriteLoad load =
            WriteLoad.start(new RecordingWriter(client, CLIENT_LIMIT, history), shape);
        ReadLoad readers = ReadLoad.ofAnyLeader(all, shape, history)) {
      TimedSteps steps = new TimedSteps(load, history);
      load.awaitConfirmed(shape.keys());
      // The first spare is empty. Each later one has the volume of the node that it once was.
      for (Machine lost : first) {
        List<Machine> survivors = all.stream().filter(machine -> !machine.equals(lost)).toList();
        List<Machine> nodes = running(all, NodeImage.name());
        Machine spare =
            survivors.stream().filter(one -> !nodes.contains(one)).findAny().orElseThrow();
        makeLeader(lost, nodes);
        setAvailability(spare, "pause");
        steps.run(
            lost.name() + " cut off while it leads, and replaced",
            () -> {
              swarm.disconnect(lost);
              steps.awaitWrites();
              assertThat(spare.healthyImages()).as("writes resume without the spare").isEmpty();
              setAvailability(spare, "active");
              awaitNodes(survivors, NodeImage.name());
            });
        steps.run(lost.name() + " back as the spare", () -> swarm.reconnect(lost));
      }
      steps.run("missing image rolled, and taken back", () -> updateToMissingImage(terminal, all));
      Map<Machine, String> containers = new LinkedHashMap<>();
      for (Machine node : running(all, NodeImage.name())) {
        containers.put(node, node.docker("ps", "--quiet", "--filter=health=healthy"));
      }

      steps.run("image rolled", () -> update(terminal, all));
      assertThat(containers).hasSize(3).allSatisfy(SwarmIT::assertStoppedAsFollower);
      load.stop();
      readers.stop();
    }
  }

  /** Swarm starts no task on a paused machine. Retries while the managers elect their leader. */
  private static void setAvailability(Machine machine, String availability) {
    Eventually.asserted(
        Swarm.WAIT_LIMIT,
        () -> machine.docker("node", "update", "--availability=" + availability, machine.name()));
  }

  /**
   * A leader that hands over is a follower when it stops, so nobody waits for its read lease. Only
   * a leader or a candidate logs why it is not leading.
   */
  private static void assertStoppedAsFollower(Machine machine, String container) {
    Command logs = Command.run(machine.command("logs", container).redirectErrorStream(true));
    assertThat(logs.printed())
        .as("log of %s", machine.name())
        .contains("NodeRuntime stopped")
        .doesNotContain("not leading: this node is stopping");
  }

  private static void makeLeader(Machine next, List<Machine> nodes) {
    if (!Leadership.isLeader(next)) {
      Leadership.awaitSettled(nodes, Swarm.WAIT_LIMIT).client().switchover(next.url(), "");
    }
    assertThat(Leadership.awaitSettled(nodes, Swarm.WAIT_LIMIT)).isEqualTo(next);
  }

  private static void assertRemovedNodeGetsNoClients(List<Machine> nodes) {
    makeLeader(nodes.get(0), nodes);
    Response removed = nodes.get(0).client().changeMembers("remove=" + nodes.get(2).url());
    assertThat(removed.status()).as("%s", removed).isEqualTo(200);
    Eventually.asserted(
        Swarm.WAIT_LIMIT,
        () -> assertThat(running(nodes, NEXT_IMAGE)).isEqualTo(nodes.subList(0, 2)));
  }

  private static void deploy(Terminal terminal, String image) {
    terminal.type("QUORATE_IMAGE=" + image + " " + DEPLOY);
  }

  private static void update(Terminal terminal, List<Machine> all) {
    all.forEach(machine -> machine.docker("tag", NodeImage.name(), NEXT_IMAGE));
    deploy(terminal, NEXT_IMAGE);
    awaitNodes(all, NEXT_IMAGE);
  }

  private static void updateToMissingImage(Terminal terminal, List<Machine> all) {
    deploy(terminal, "quorate:missing");
    Eventually.asserted(
        Swarm.WAIT_LIMIT,
        () ->
            assertThat(
                    all.get(0)
                        .docker(
                            "service",
                            "inspect",
                            "--format={{.UpdateStatus.State}}",
                            "quorate_node"))
                .isEqualTo("paused"));
    String wanted =
        all.get(0)
            .docker(
                "service",
                "ps",
                "--filter=desired-state=running",
                "--format={{.Image}}",
                "quorate_node");
    assertThat(wanted.lines()).filteredOn(image -> !image.contains("missing")).hasSize(2);
    // The update pauses as soon as the pull fails, while the replaced node is still stopping.
    Eventually.asserted(
        Swarm.WAIT_LIMIT, () -> assertThat(running(all, NodeImage.name())).hasSize(2));
    deploy(terminal, NodeImage.name());
    awaitNodes(all, NodeImage.name());
  }

  /** A client in the swarm finds three nodes under one name, and each accepts its write. */
  private static void assertOneAddressAcceptsWrites(Machine machine) {
    String client =
        """
        for address in $(getent ahostsv4 quorate | cut -d ' ' -f 1 | sort -u); do
          exec 3<>/dev/tcp/$address/8080
          printf 'PUT /v1/kv/first HTTP/1.1\\r\\nHost: quorate\\r\\nContent-Length: 1\\r\\n\\r\\n1' >&3
          read -r _ status _ <&3 && echo $status
        done
        """;
    String[] run = {
      "run",
      "--rm",
      "--network=quorate_clients",
      "--entrypoint=bash",
      NodeImage.name(),
      "-c",
      client
    };
    Eventually.asserted(
        Swarm.WAIT_LIMIT,
        () -> assertThat(machine.docker(run).lines()).containsExactly("200", "200", "200"));
  }

  /** Waits until three of the machines run this image, and they alone are the cluster. */
  private static List<Machine> awaitNodes(List<Machine> machines, String image) {
    Eventually.asserted(Swarm.WAIT_LIMIT, () -> assertThat(running(machines, image)).hasSize(3));
    List<Machine> nodes = running(machines, image);
    assertThat(Leadership.awaitSettled(nodes, Swarm.WAIT_LIMIT).client().members())
        .extracting(member -> member.path("url").asText())
        .containsExactlyInAnyOrderElementsOf(nodes.stream().map(Machine::url).toList());
    return nodes;
  }

  private static List<Machine> running(List<Machine> machines, String image) {
    return machines.stream().filter(one -> one.healthyImages().equals(List.of(image))).toList();
  }
}
