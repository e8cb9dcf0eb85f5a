package io.quorate.it;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A namespace of its own in the cluster that KUBECONFIG names, with the shipped manifests. It is
 * driven by the commands that a user types, and deleted in the end.
 */
final class Kubernetes implements AutoCloseable {

  /** The label by which a drain finds only the pods of this run. */
  static final String LABEL = Engine.LABEL + "=" + Engine.RUN;

  private static final Path MANIFESTS = Path.of("..", "kubernetes");
  private static final String KUBECTL = "kubectl";
  private static final String NAMESPACE = "quorate-it-" + Engine.RUN;

  /** How long to wait for pods, which may have to fetch their image first. */
  static final Duration PATIENCE = Duration.ofMinutes(10);

  /** The same for a command. */
  static final String TIMEOUT = "--timeout=" + PATIENCE.toSeconds() + "s";

  private final Path files;

  /**
   * Makes the namespace.
   *
   * @param files an empty directory
   */
  Kubernetes(Path files) {
    this.files = files;
    run("create", "namespace", NAMESPACE);
  }

  /** Why there is no cluster, in one line; empty if there is one. */
  static Optional<String> absence() {
    String named = System.getenv("KUBECONFIG");
    if (named == null || named.isBlank()) {
      return Optional.of("KUBECONFIG names no cluster");
    }
    try {
      ProcessBuilder question = command("get", "--raw", "/readyz", "--request-timeout=10s");
      return Command.run(question.redirectError(Redirect.DISCARD)).status() == 0
          ? Optional.empty()
          : Optional.of("no cluster answers at KUBECONFIG=" + named);
    } catch (UncheckedIOException missing) {
      return Optional.of("there is no " + KUBECTL + " here");
    }
  }

  /**
   * Applies the manifests, closed if this run is closed.
   *
   * @param image of the nodes
   */
  void apply(String image) {
    try {
      for (String folder : List.of("", "closed")) {
        Path copies = Files.createDirectories(files.resolve(folder));
        try (var manifests = Files.newDirectoryStream(MANIFESTS.resolve(folder), "*.yaml")) {
          for (Path manifest : manifests) {
            Files.copy(manifest, copies.resolve(manifest.getFileName()));
          }
        }
      }
      if (Access.isClosed()) {
        close(files.resolve("kustomization.yaml"));
      }
      String all =
          run("kustomize", files.toString()).replace("image: quorate:latest", "image: " + image);
      Path applied = Files.writeString(files.resolve("all.yaml"), forThisRelease(all));
      run("apply", "--filename", applied.toString());
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
  }

  /** Does what the file says about closed nodes, and makes the secrets that they need. */
  private void close(Path kustomization) throws IOException {
    String open = Files.readString(kustomization);
    String closed = open.replace("# components:", "components:");
    assertThat(closed).isNotEqualTo(open);
    Files.writeString(kustomization, closed);
    Map<String, String> made = Access.variables(Access.FILES.toString());
    secret(
        "quorate-certificate",
        "tls.crt=" + made.get("TLS_CERT"),
        "tls.key=" + made.get("TLS_KEY"),
        "ca.crt=" + made.get("TLS_CA"));
    secret("quorate-clients", "clients=" + made.get("AUTH_FILE"));
  }

  private void secret(String name, String... files) {
    List<String> arguments = new ArrayList<>(List.of("create", "secret", "generic", name));
    for (String file : files) {
      arguments.add("--from-file=" + file);
    }
    run(arguments.toArray(String[]::new));
  }

  /** Kubernetes before 1.21 knows disruption budgets by an older name. */
  private String forThisRelease(String manifests) {
    boolean isKnown = run("api-versions").lines().anyMatch("policy/v1"::equals);
    return isKnown
        ? manifests
        : manifests.replace("apiVersion: policy/v1\n", "apiVersion: policy/v1beta1\n");
  }

  /** Waits until the controller has replaced all pods that it has to, and all are ready. */
  void awaitReady() {
    run("rollout", "status", "statefulset/quorate", TIMEOUT);
  }

  /** Waits for this pod itself: the controller may still count the one before it as ready. */
  void awaitReady(Pod pod) {
    await("pod/" + pod.name(), ".status.containerStatuses[0].ready", "true");
  }

  void scale(int nodes) {
    run("scale", "statefulset/quorate", "--replicas=" + nodes);
  }

  /** Waits until the node in this pod listens, even if it is not ready. */
  void awaitStarted(Pod pod) {
    await("pod/" + pod.name(), ".status.containerStatuses[0].started", "true");
  }

  /** Waits until the scheduler has found a machine for this pod, or that there is none. */
  void awaitScheduler(Pod pod) {
    await(
        "pod/" + pod.name(),
        ".status.conditions[?(@.type=='PodScheduled')].status",
        "True",
        "False");
  }

  /** Waits until the disruption budget lets so many pods be evicted. */
  void awaitBudget(int pods) {
    await("poddisruptionbudget/quorate", ".status.disruptionsAllowed", Integer.toString(pods));
  }

  void awaitGone(Pod pod) {
    await("pod/" + pod.name(), ".metadata.name", "");
  }

  private void await(String object, String path, String... anyOf) {
    Eventually.asserted(
        PATIENCE,
        () -> assertThat(field(object, path)).as("%s of %s", path, object).isIn(List.of(anyOf)));
  }

  /** The machine where the pod runs. */
  String machineOf(Pod pod) {
    return field("pod/" + pod.name(), ".spec.nodeName");
  }

  /** What tells the pod's volume from any that it had before. */
  String volumeOf(Pod pod) {
    return field(pod.claim(), ".metadata.uid");
  }

  /** Empty if there is no such object or field. */
  private String field(String object, String path) {
    return run("get", object, "--ignore-not-found", "--output=jsonpath={" + path + "}");
  }

  /**
   * Runs kubectl in the namespace, which must succeed. Returns what it printed; its errors go to
   * those of this process.
   */
  String run(String... arguments) {
    return Command.output(command(arguments));
  }

  /** A command of kubectl in the namespace, to be started. */
  static ProcessBuilder command(String... arguments) {
    List<String> command = new ArrayList<>(List.of(KUBECTL, "--namespace", NAMESPACE));
    command.addAll(List.of(arguments));
    return new ProcessBuilder(command);
  }

  /** Deletes the namespace with all that is in it. */
  @Override
  public void close() {
    run("delete", "namespace", NAMESPACE, "--wait=false");
  }
}
