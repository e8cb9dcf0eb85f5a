package io.quorate.it.deployment;

import static io.quorate.it.deployment.Kubernetes.IMAGE;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.it.manual.Runs;
import io.quorate.it.manual.ShellBlock;
import io.quorate.it.manual.Terminal;
import io.quorate.it.support.client.Response;
import io.quorate.it.support.cluster.Leadership;
import io.quorate.it.support.util.Eventually;
import io.quorate.it.support.util.Timed;
import io.quorate.it.support.workload.ClusterClient;
import io.quorate.it.support.workload.History;
import io.quorate.it.support.workload.HistoryAssertions;
import io.quorate.it.support.workload.ReadLoad;
import io.quorate.it.support.workload.TimedSteps;
import io.quorate.it.support.workload.WriteLoad;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * The shipped manifests in the cluster that KUBECONFIG points to, which needs five machines. The
 * test creates its own namespace, and drains only that namespace's pods from a machine.
 */
@Tag("tls")
@Tag("soak")
final class KubernetesIT {

  /** The image to which the nodes are updated. */
  private static final String NEXT_IMAGE = System.getProperty("quorate.image.next", IMAGE);

  private static final String UPGRADE = "docs/operate/upgrade.md";
  private static final int INITIAL_NODES = 3;
  private static final int MAX_NODES = 5;
  private static final int CLIENTS = 2;

  private final History history = new History();

  @Test
  @Timeout(value = 60, unit = TimeUnit.MINUTES)
  @Runs(page = UPGRADE, blocks = "rollout undo")
  void clusterLosesNoConfirmedWriteWhateverHappensToItsPods(@TempDir Path files, @TempDir Path home)
      throws IOException {
    try (Kubernetes kubernetes = new Kubernetes()) {
      kubernetes.apply(files);
      Timed.run("applied until ready", kubernetes::awaitReady);
      List<Pod> first =
          IntStream.range(0, INITIAL_NODES).mapToObj(n -> Pod.of(kubernetes, n)).toList();
      try (Terminal terminal = kubernetes.terminal(home)) {
        changeUnderLoad(kubernetes, terminal, first);
      } finally {
        first.forEach(Pod::close);
      }
    }
  }

  private void changeUnderLoad(Kubernetes kubernetes, Terminal terminal, List<Pod> first) {
    WriteLoad.Shape shape = WriteLoad.Shape.of("key-", 100, CLIENTS, 1, 1, 2).withDeletes(10);
    ClusterClient client = ClusterClient.of(first.stream().map(Pod::client).toList());
    awaitService(kubernetes, awaitSettled(first));
    try (WriteLoad load = WriteLoad.start(client, shape, history);
        ReadLoad readers = ReadLoad.ofAnyLeader(first, shape, history)) {
      TimedSteps steps = new TimedSteps(load, history);
      scale(kubernetes, first, steps, shape);
      // Now the added pods find the volumes of removed nodes.
      scale(kubernetes, first, steps, shape);
      steps.run("the leader's pod deleted", () -> delete(kubernetes, awaitSettled(first)));
      steps.run("the leader's pod killed", () -> kill(kubernetes, awaitSettled(first)));
      steps.run("the leader's machine drained", () -> drain(kubernetes, awaitSettled(first)));
      steps.run("image rolled", () -> update(kubernetes));
      steps.run("stuck update undone", () -> undoStuckUpdate(kubernetes, terminal, first));
      // The first node would bootstrap a new cluster unless its peers reported the existing one.
      steps.run("the first node's volume lost", () -> loseVolume(kubernetes, first.get(0)));
      steps.run("the leader's volume lost", () -> loseVolume(kubernetes, awaitSettled(first)));
      load.stop();
      readers.stop();
    }
    String proof = awaitSettled(first).client().convergence("20s").toString();
    assertThat(proof).contains("\"converged\":true");
    HistoryAssertions.assertConsistent(first, history);
  }

  /** Waits until a pod can connect to the service for clients, by its name. */
  private static void awaitService(Kubernetes kubernetes, Pod client) {
    Eventually.asserted(
        Kubernetes.WAIT_LIMIT,
        () -> kubernetes.run("exec", client.name(), "--", "bash", "-c", "</dev/tcp/quorate/8080"));
  }

  private void scale(
      Kubernetes kubernetes, List<Pod> first, TimedSteps steps, WriteLoad.Shape shape) {
    List<Pod> more =
        IntStream.range(INITIAL_NODES, MAX_NODES).mapToObj(n -> Pod.of(kubernetes, n)).toList();
    List<Pod> all = Stream.concat(first.stream(), more.stream()).toList();
    try (ReadLoad readers = ReadLoad.ofAnyLeader(more, shape, history)) {
      steps.run("scaled to five", () -> scaleUp(kubernetes, all));
      more.forEach(pod -> readers.awaitReads(pod, 1));
      steps.run("scaled to three", () -> scaleDown(kubernetes, all));
      readers.stop();
    } finally {
      more.forEach(Pod::close);
    }
  }

  private static void scaleUp(Kubernetes kubernetes, List<Pod> pods) {
    kubernetes.scale(MAX_NODES);
    for (Pod added : pods.subList(INITIAL_NODES, MAX_NODES)) {
      kubernetes.awaitStarted(added);
      kubernetes.awaitBudget(0);
      // The change is rejected until the new node has responded to the leader.
      Eventually.asserted(Kubernetes.WAIT_LIMIT, () -> change(pods.get(0), "add=" + added.url()));
    }
    kubernetes.awaitReady();
    kubernetes.awaitBudget(1);
    awaitSettled(pods);
    assertThat(pods.stream().map(kubernetes::machineOf)).doesNotHaveDuplicates();
  }

  private static void scaleDown(Kubernetes kubernetes, List<Pod> pods) {
    Pod leader = awaitSettled(pods);
    List<Pod> removed = pods.subList(INITIAL_NODES, MAX_NODES);
    if (removed.contains(leader)) {
      Response moved = leader.client().switchover(pods.get(0).url(), "");
      assertThat(moved.status()).as("%s", moved).isEqualTo(200);
    }
    removed.forEach(pod -> change(pods.get(0), "remove=" + pod.url()));
    kubernetes.scale(INITIAL_NODES);
    removed.forEach(kubernetes::awaitGone);
    kubernetes.awaitReady();
    awaitSettled(pods.subList(0, INITIAL_NODES));
  }

  private static void change(Pod recipient, String members) {
    Response changed = recipient.client().post("/v1/members?timeout=25s&" + members, new byte[0]);
    assertThat(changed.status()).as("%s: %s", members, changed).isEqualTo(200);
  }

  private static void delete(Kubernetes kubernetes, Pod pod) {
    kubernetes.run("delete", "pod", pod.name());
    kubernetes.awaitReady(pod);
  }

  private static void kill(Kubernetes kubernetes, Pod pod) {
    kubernetes.run("delete", "pod", pod.name(), "--force", "--grace-period=0");
    kubernetes.awaitReady(pod);
  }

  private static void drain(Kubernetes kubernetes, Pod pod) {
    String machine = kubernetes.machineOf(pod);
    String volume = kubernetes.volumeOf(pod);
    kubernetes.run("label", "pods", "--all", Kubernetes.LABEL);
    try {
      kubernetes.run("drain", machine, "--pod-selector=" + Kubernetes.LABEL, Kubernetes.TIMEOUT);
      // The pod moves, unless its volume is bound to the machine.
      kubernetes.awaitScheduler(pod);
    } finally {
      kubernetes.run("uncordon", machine);
    }
    kubernetes.awaitReady(pod);
    assertThat(kubernetes.volumeOf(pod)).isEqualTo(volume);
    System.out.println(
        pod.name() + " ran on " + machine + ", and runs on " + kubernetes.machineOf(pod));
  }

  private static void update(Kubernetes kubernetes) {
    if (NEXT_IMAGE.equals(IMAGE)) {
      kubernetes.run("rollout", "restart", "statefulset/quorate");
    } else {
      kubernetes.run("set", "image", "statefulset/quorate", "node=" + NEXT_IMAGE);
    }
    kubernetes.awaitReady();
  }

  /** The new version works in the last pod only. Then follows the steps of the manual. */
  private static void undoStuckUpdate(Kubernetes kubernetes, Terminal terminal, List<Pod> pods) {
    String failing =
        """
        {"spec":{"template":{"spec":{"initContainers":[{"name":"fail","image":"IMAGE",
        "imagePullPolicy":"IfNotPresent","command":["bash","-c","[ $HOSTNAME = quorate-2 ]"]}]}}}}
        """;
    kubernetes.run(
        "patch", "statefulset", "quorate", "--patch", failing.replace("IMAGE", NEXT_IMAGE));
    kubernetes.awaitUpdated(2);
    // The block's last command lets the update go on, which then replaces the healthy pod.
    terminal.type("healthy=" + kubernetes.idOf(pods.get(2)));
    terminal.type(
        """
        kubectl() {
          [[ $* != *'"partition":0'* ]] || command kubectl get pod quorate-2 -o yaml | grep -q $healthy &&
            command kubectl "$@"
        }""");
    terminal.run(ShellBlock.of(UPGRADE, "rollout undo"));
    kubernetes.awaitUpdated(INITIAL_NODES);
    kubernetes.awaitReady();
  }

  private static void loseVolume(Kubernetes kubernetes, Pod pod) {
    String lost = kubernetes.volumeOf(pod);
    kubernetes.run("delete", pod.claim(), "--wait=false");
    delete(kubernetes, pod);
    assertThat(kubernetes.volumeOf(pod)).isNotEqualTo(lost);
  }

  private static Pod awaitSettled(List<Pod> pods) {
    return Leadership.awaitSettled(pods, Kubernetes.WAIT_LIMIT);
  }
}
