package io.quorate.it.deployment;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.it.cli.Installation;
import io.quorate.it.manual.Terminal;
import io.quorate.it.support.client.Access;
import io.quorate.it.support.container.ContainerEngine;
import io.quorate.it.support.util.Command;
import io.quorate.it.support.util.Eventually;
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
import java.util.concurrent.atomic.AtomicInteger;
import org.opentest4j.TestAbortedException;

/**
 * A temporary namespace in the cluster that KUBECONFIG points to. The namespace is driven by the
 * kubectl commands that a user types, and deleted on close.
 */
final class Kubernetes implements AutoCloseable {

  /** The label by which a drain finds only the pods of this run. */
  static final String LABEL = ContainerEngine.LABEL + "=" + ContainerEngine.RUN;

  private static final Path MANIFESTS = Path.of("..", "kubernetes");
  private static final String KUBECTL = "kubectl";

  /** An image of a node that the machines have or can pull. */
  static final String IMAGE = System.getProperty("quorate.image", "quorate:latest");

  private static final AtomicInteger NAMESPACES = new AtomicInteger();

  /** How long to wait for pods, which may have to pull their image first. */
  static final Duration WAIT_LIMIT = Duration.ofMinutes(10);

  /** The same limit as a kubectl flag. */
  static final String TIMEOUT = "--timeout=" + WAIT_LIMIT.toSeconds() + "s";

  private final String namespace =
      "quorate-it-" + ContainerEngine.RUN + "-" + NAMESPACES.incrementAndGet();

  /** Creates the namespace, or skips the test if there is no cluster. */
  Kubernetes() {
    Optional<String> unavailable = unavailableReason();
    if (unavailable.isPresent()) {
      System.out.println("the test on Kubernetes is skipped: " + unavailable.get());
      throw new TestAbortedException(unavailable.get());
    }
    run("create", "namespace", namespace);
  }

  String namespace() {
    return namespace;
  }

  /**
   * A shell whose default namespace is this one, with {@code quorate} and a copy of the folder
   * {@code kubernetes}.
   *
   * @param directory its working directory, which is empty
   */
  Terminal terminal(Path directory) throws IOException {
    Installation quorate = new Installation(directory);
    quorate.set("MANIFESTS", MANIFESTS.toAbsolutePath().toString());
    quorate.set("KUBECONFIG", System.getenv("KUBECONFIG"));
    Terminal terminal = new Terminal(quorate.script("exec bash"));
    terminal.type("unset \"${!QUORATE_@}\"; cp -R \"$MANIFESTS\" .");
    terminal.type("kubectl config view --flatten >kubeconfig && export KUBECONFIG=$PWD/kubeconfig");
    terminal.type(
        "chmod 600 kubeconfig && kubectl config set-context --current --namespace=" + namespace);
    return terminal;
  }

  /** The reason why no cluster is available, in one line; empty if one is. */
  private Optional<String> unavailableReason() {
    String kubeconfig = System.getenv("KUBECONFIG");
    if (kubeconfig == null || kubeconfig.isBlank()) {
      return Optional.of("KUBECONFIG is not set");
    }
    try {
      ProcessBuilder probe = command("get", "--raw", "/readyz", "--request-timeout=10s");
      return Command.run(probe.redirectError(Redirect.DISCARD)).status() == 0
          ? Optional.empty()
          : Optional.of("no cluster responds at KUBECONFIG=" + kubeconfig);
    } catch (UncheckedIOException missing) {
      return Optional.of(KUBECTL + " is not installed");
    }
  }

  /**
   * Applies the manifests, secured if this run is secured.
   *
   * @param files an empty directory
   */
  void apply(Path files) {
    try {
      for (String folder : List.of("", "closed")) {
        Path copies = Files.createDirectories(files.resolve(folder));
        try (var manifests = Files.newDirectoryStream(MANIFESTS.resolve(folder), "*.yaml")) {
          for (Path manifest : manifests) {
            Files.copy(manifest, copies.resolve(manifest.getFileName()));
          }
        }
      }
      if (Access.isSecured()) {
        secure(files.resolve("kustomization.yaml"));
      }
      String all =
          run("kustomize", files.toString()).replace("image: quorate:latest", "image: " + IMAGE);
      Path applied = Files.writeString(files.resolve("all.yaml"), forClusterVersion(all));
      run("apply", "--filename", applied.toString());
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
  }

  /**
   * Enables the kustomization's component that secures the nodes, and creates the secrets that it
   * needs.
   */
  private void secure(Path kustomization) throws IOException {
    String original = Files.readString(kustomization);
    String secured = original.replace("# components:", "components:");
    assertThat(secured).isNotEqualTo(original);
    Files.writeString(kustomization, secured);
    Map<String, String> variables = Access.variables(Access.HOST_DIR.toString());
    secret(
        "quorate-certificate",
        "tls.crt=" + variables.get("TLS_CERT"),
        "tls.key=" + variables.get("TLS_KEY"),
        "ca.crt=" + variables.get("TLS_CA"));
    secret("quorate-clients", "clients=" + variables.get("AUTH_FILE"));
  }

  private void secret(String name, String... files) {
    List<String> arguments = new ArrayList<>(List.of("create", "secret", "generic", name));
    for (String file : files) {
      arguments.add("--from-file=" + file);
    }
    run(arguments.toArray(String[]::new));
  }

  /** Kubernetes before 1.21 has disruption budgets only in {@code policy/v1beta1}. */
  private String forClusterVersion(String manifests) {
    boolean hasPolicyV1 = run("api-versions").lines().anyMatch("policy/v1"::equals);
    return hasPolicyV1
        ? manifests
        : manifests.replace("apiVersion: policy/v1\n", "apiVersion: policy/v1beta1\n");
  }

  /** Waits until the controller has replaced all pods that it has to, and all are ready. */
  void awaitReady() {
    run("rollout", "status", "statefulset/quorate", TIMEOUT);
  }

  /** Waits for this pod itself: the controller may still report its predecessor as ready. */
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

  /** Waits until the scheduler has either scheduled this pod or found it unschedulable. */
  void awaitScheduler(Pod pod) {
    await(
        "pod/" + pod.name(),
        ".status.conditions[?(@.type=='PodScheduled')].status",
        "True",
        "False");
  }

  /** Waits until the disruption budget allows this many evictions. */
  void awaitBudget(int pods) {
    await("poddisruptionbudget/quorate", ".status.disruptionsAllowed", Integer.toString(pods));
  }

  /** Waits until this many pods have the newest version, ready or not. */
  void awaitUpdated(int pods) {
    await("statefulset/quorate", ".status.updatedReplicas", Integer.toString(pods));
  }

  /** The pod's UID, which changes when it is replaced. */
  String idOf(Pod pod) {
    return field("pod/" + pod.name(), ".metadata.uid");
  }

  void awaitGone(Pod pod) {
    await("pod/" + pod.name(), ".metadata.name", "");
  }

  void await(String object, String path, String... anyOf) {
    Eventually.asserted(
        WAIT_LIMIT,
        () -> assertThat(field(object, path)).as("%s of %s", path, object).isIn(List.of(anyOf)));
  }

  /** The machine where the pod runs. */
  String machineOf(Pod pod) {
    return field("pod/" + pod.name(), ".spec.nodeName");
  }

  /** The UID of the pod's volume claim, which differs from that of any earlier claim. */
  String volumeOf(Pod pod) {
    return field(pod.claim(), ".metadata.uid");
  }

  /** Empty if there is no such object or field. */
  String field(String object, String path) {
    return run("get", object, "--ignore-not-found", "--output=jsonpath={" + path + "}");
  }

  /**
   * Runs kubectl in the namespace, which must succeed. Returns its stdout; its stderr is inherited.
   */
  String run(String... arguments) {
    return Command.output(command(arguments));
  }

  /** Builds a kubectl command for the namespace. */
  ProcessBuilder command(String... arguments) {
    return commandOf(KUBECTL, arguments);
  }

  /** The same for another program that takes the namespace as kubectl does. */
  ProcessBuilder commandOf(String program, String... arguments) {
    List<String> command = new ArrayList<>(List.of(program, "--namespace", namespace));
    command.addAll(List.of(arguments));
    return new ProcessBuilder(command);
  }

  /** Deletes the namespace and its contents. */
  @Override
  public void close() {
    run("delete", "namespace", namespace, "--wait=false");
  }
}
