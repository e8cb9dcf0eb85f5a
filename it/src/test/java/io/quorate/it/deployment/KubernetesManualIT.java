package io.quorate.it.deployment;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.command.LoopbackPort;
import io.quorate.it.manual.Runs;
import io.quorate.it.manual.ShellBlock;
import io.quorate.it.manual.Terminal;
import io.quorate.it.support.util.Eventually;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.yaml.snakeyaml.Yaml;

/** The manual's blocks in the cluster that KUBECONFIG points to. One machine is enough. */
@Tag("soak")
@Isolated
@Timeout(value = 60, unit = TimeUnit.MINUTES)
final class KubernetesManualIT {

  private static final String PAGE = "docs/operate/kubernetes.md";
  private static final String BACKUPS = "docs/operate/backups.md";
  private static final String REPAIR = "docs/operate/repair.md";
  private static final String IN_POD = "kubectl exec quorate-0 -c node -- quorate ";

  @TempDir private Path files;

  @Test
  @Runs(
      page = PAGE,
      blocks = {"helm install", "port-forward", "replicaCount=5", "get secret", "sweep"})
  @Runs(
      page = BACKUPS,
      blocks = {
        "backup-now",
        "continuousBackup.enabled",
        "--data-dir moment",
        "--create-namespace"
      })
  @Runs(page = REPAIR, blocks = "delete pvc")
  void securedReleaseIsBackedUpRestoredAndScaled() throws IOException {
    HelmRelease.assumeHelm();
    try (Kubernetes kubernetes = new Kubernetes();
        Terminal terminal = kubernetes.terminal(files)) {
      HelmRelease release = new HelmRelease(kubernetes, "quorate");
      terminal.replacing(
          "--set image.repository=registry.example/quorate",
          String.join(" ", HelmRelease.ON_ONE_MACHINE).replace("../", "")
              + " --set security.enabled=true,backup.enabled=true");
      terminal.run(ShellBlock.of(PAGE, "helm install"));
      connect(terminal, kubernetes);
      backUp(terminal);

      terminal.run(ShellBlock.of(REPAIR, "delete pvc"));
      release.awaitPods(3);
      terminal.run(ShellBlock.of(PAGE, "replicaCount=5"));
      release.assertSize(5);
      terminal.replacing("out/kubernetes", "out/kubernetes --quick --writes=200");
      terminal.run(ShellBlock.of(PAGE, "sweep"));
      release.helm("uninstall", release.name(), "--wait");

      kubernetes.run("delete", "pvc", "data-quorate-0");
      String unsecured = "helm install quorate kubernetes/helm/quorate --set restore.enabled=true";
      assertThat(terminal.enter(unsecured).printed()).contains("would be restored unauthenticated");
      restoreElsewhere(terminal);
    }
  }

  private void connect(Terminal terminal, Kubernetes kubernetes) throws IOException {
    terminal.run(ShellBlock.of(PAGE, "get secret"));
    int port = LoopbackPort.next();
    try (Terminal other = kubernetes.terminal(Files.createDirectory(files.resolve("other")))) {
      other.replacing("service/quorate 8080", "service/quorate " + port + ":8080");
      other.start(
          ShellBlock.of(PAGE, "port-forward"),
          printed -> assertThat(printed).contains("Forwarding from"));
      terminal.type(
          "QUORATE_CA=ca.pem QUORATE_TOKEN_FILE=token quorate put config/name shop --url https://127.0.0.1:"
              + port);
    }
  }

  /** Leaves a moment of the continuous backup in {@code backup.snapshot}. */
  private static void backUp(Terminal terminal) {
    terminal.run(ShellBlock.of(BACKUPS, "backup-now"));
    terminal.type("quorate verify backup.snapshot && rm backup.snapshot");

    // The pod is ready only once it has recorded for a while.
    terminal.replacing("--at 10m", "--at 1s");
    terminal.run(ShellBlock.of(BACKUPS, "continuousBackup.enabled"));
    terminal.replacing("--at 10m", "");
    terminal.run(ShellBlock.of(BACKUPS, "--data-dir moment"));
  }

  private static void restoreElsewhere(Terminal terminal) {
    try (Kubernetes restored = new Kubernetes()) {
      terminal.replacing(" restored ", " " + restored.namespace() + " ");
      terminal.run(ShellBlock.of(BACKUPS, "--create-namespace"));

      HelmRelease copy = new HelmRelease(restored, "quorate");
      assertThat(copy.quorate("get config/name")).contains("shop");
      assertThat(copy.quorate("status")).contains("https://");
    }
  }

  @Test
  @Runs(
      page = PAGE,
      blocks = {"svc=default.svc", "apply -k", "members --add", "members --remove"})
  void plainManifestsAreSecuredAndScaled() throws IOException {
    try (Kubernetes kubernetes = new Kubernetes();
        Terminal terminal = kubernetes.terminal(files)) {
      fitOnOneMachine(files.resolve("kubernetes/nodes.yaml"));
      terminal.type("sed -i.orig 's/# components:/components:/' kubernetes/kustomization.yaml");
      terminal.replacing("default.svc", kubernetes.namespace() + ".svc");
      terminal.run(ShellBlock.of(PAGE, "svc=default.svc"));
      terminal.run(ShellBlock.of(PAGE, "apply -k"));

      kubernetes.scale(4);
      Eventually.asserted(
          Kubernetes.WAIT_LIMIT, () -> terminal.run(ShellBlock.of(PAGE, "members --add")));
      assertThat(terminal.type(IN_POD + "status")).contains(" of 4 nodes");
      terminal.run(ShellBlock.of(PAGE, "members --remove"));
      assertThat(terminal.type(IN_POD + "status")).contains(" of 3 nodes");
    }
  }

  /** Makes the manual's changes for one machine, and names the image. */
  private static void fitOnOneMachine(Path manifest) throws IOException {
    Yaml yaml = new Yaml();
    Map<?, ?> statefulSet = yaml.load(Files.readString(manifest));
    Map<?, ?> section = statefulSet;
    for (String key : List.of("spec", "template", "spec")) {
      section = (Map<?, ?>) Objects.requireNonNull(section.get(key));
    }
    assertThat(section.remove("affinity")).isNotNull();
    Files.writeString(manifest, yaml.dump(statefulSet).replace("500m", "100m"));

    Path kustomization = manifest.resolveSibling("kustomization.yaml");
    String image = Kubernetes.IMAGE.replaceFirst("(.*):(.*)", "newName: $1, newTag: '$2'");
    Files.writeString(
        kustomization, Files.readString(kustomization).replaceFirst("newName: .*latest", image));
  }
}
