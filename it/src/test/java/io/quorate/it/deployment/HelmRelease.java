package io.quorate.it.deployment;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.quorate.it.support.util.Command;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;

/**
 * A release of the chart with the values for one machine, driven by the commands of the manual.
 *
 * @param name contains "quorate", so it is also the prefix of the objects' names
 */
record HelmRelease(Kubernetes kubernetes, String name) {

  static final String CHART = "../kubernetes/helm/quorate";

  /** The flags of an install in the test's cluster. */
  static final List<String> ON_ONE_MACHINE =
      List.of(
          Kubernetes.TIMEOUT,
          "--values=" + CHART + "/values-one-machine.yaml",
          withImage(Kubernetes.IMAGE));

  /** The flag that sets the image. */
  static String withImage(String image) {
    return image.replaceFirst("(.*):(.*)", "--set-string=image.repository=$1,image.tag=$2");
  }

  static void assumeHelm() {
    assumeTrue(Command.succeeds(new ProcessBuilder("helm", "version")), "helm is not installed");
  }

  /** The value with which the network policy admits only the release and this namespace. */
  static String admitting(String namespace) {
    return "networkPolicy.from[0].namespaceSelector.matchLabels.kubernetes\\.io/metadata\\.name="
        + namespace;
  }

  void install(String values, String... flags) {
    List<String> arguments = new ArrayList<>(List.of("install", name, CHART, "--set=" + values));
    arguments.addAll(ON_ONE_MACHINE);
    arguments.addAll(List.of(flags));
    helm(arguments.toArray(String[]::new));
  }

  void upgrade(String values) {
    Command.output(upgradeCommand(values));
  }

  ProcessBuilder upgradeCommand(String values) {
    return kubernetes.commandOf(
        "helm",
        "upgrade",
        name,
        CHART,
        "--reuse-values",
        "--wait",
        Kubernetes.TIMEOUT,
        "--set=" + values);
  }

  void scale(int nodes, String... flags) {
    ProcessBuilder upgrade = upgradeCommand("replicaCount=" + nodes);
    upgrade.command().addAll(List.of(flags));
    Command.output(upgrade);
    assertSize(nodes);
  }

  void assertSize(int nodes) {
    kubernetes.await("pod/" + pod(nodes), ".metadata.name", "");
    assertThat(quorate("status")).contains(nodes + " of " + nodes + " nodes");
  }

  /** Replicas can be compared only while no client writes. */
  void assertConverged() {
    assertThat(test()).contains("\"converged\":true");
  }

  String test() {
    Command result =
        Command.run(kubernetes.commandOf("helm", "test", name, "--logs").redirectErrorStream(true));
    assertThat(result.status()).as(result.printed()).isZero();
    return result.printed();
  }

  void helm(String... arguments) {
    Command.output(kubernetes.commandOf("helm", arguments));
  }

  ProcessBuilder plugin(String... arguments) {
    return kubernetes.commandOf("../kubernetes/kubectl-quorate", arguments);
  }

  /** Runs a command in the first pod. */
  String quorate(String line) {
    return kubernetes.run("exec", pod(0), "--container=node", "--", "sh", "-c", "quorate " + line);
  }

  String pod(int ordinal) {
    return name + "-" + ordinal;
  }

  void awaitPods(int count) {
    for (int ordinal = 0; ordinal < count; ordinal++) {
      kubernetes.await("pod/" + pod(ordinal), ".status.containerStatuses[0].ready", "true");
    }
  }

  void loseVolume(int ordinal) {
    kubernetes.run("delete", "pvc", "data-" + pod(ordinal), "--wait=false");
    kubernetes.run("delete", "pod", pod(ordinal));
    awaitPods(ordinal + 1);
  }

  /** Starts the writer with the credentials that this secured release has now. */
  void start(WriterPod writer, Path files) throws IOException {
    String token = kubernetes.field("secret/" + name + "-clients", ".data.admin");
    writer.start(
        "https://" + name + "." + kubernetes.namespace() + ".svc:8080",
        kubernetes.field("secret/" + name + "-certificate", ".data.ca\\.crt"),
        new String(Base64.getDecoder().decode(token), UTF_8),
        files);
  }
}
