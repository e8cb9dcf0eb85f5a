package io.quorate.it.deployment;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/** The last release, upgraded to the current manifests, image and chart in turn. */
@Tag("soak")
@Isolated
@Timeout(value = 60, unit = TimeUnit.MINUTES)
final class ManifestsIT {

  /** Sets the image, fits the pods on one machine, and admits the writer's namespace. */
  private static final String OVERLAY =
      """
      resources: [BASE]
      patches:
        - target: {kind: StatefulSet}
          patch: |
            - {op: remove, path: /spec/template/spec/affinity}
            - {op: replace, path: /spec/template/spec/containers/0/resources/requests/cpu, value: 100m}
            - {op: replace, path: /spec/template/spec/containers/0/image, value: "IMAGE"}
        - target: {kind: NetworkPolicy}
          patch: |
            - {op: add, path: /spec/ingress/0/from/-, value: {namespaceSelector: {}}}
      """;

  @BeforeAll
  static void needsHelm() {
    HelmRelease.assumeHelm();
  }

  @Test
  void upgradeLosesNoConfirmedWrite(@TempDir Path files) throws IOException {
    try (Kubernetes kubernetes = new Kubernetes();
        WriterPod writer = new WriterPod()) {
      Path released = LastRelease.kubernetesFiles(files);
      apply(kubernetes, overlay(files.resolve("old"), released, LastRelease.IMAGE));
      writer.start("http://quorate." + kubernetes.namespace() + ":8080", "", "unused", files);
      writer.failuresDuring("last release", () -> {});

      Path manifests = Path.of("..", "kubernetes");
      String mixed = overlay(files.resolve("mixed"), manifests, LastRelease.IMAGE);
      writer.failuresDuring("new manifests, old image", () -> apply(kubernetes, mixed));
      String current = overlay(files.resolve("new"), manifests, Kubernetes.IMAGE);
      writer.failuresDuring("new image", () -> apply(kubernetes, current));
      HelmRelease release = new HelmRelease(kubernetes, "quorate");
      writer.failuresDuring(
          "all pods of the manifests restarted",
          () -> {
            kubernetes.run("delete", "pods", "--all");
            release.awaitPods(3);
          });
      writer.failuresDuring(
          "moved to the chart",
          () -> {
            kubernetes.run("delete", "--kustomize", current, "--cascade=foreground");
            release.install(HelmRelease.admitting(writer.namespace()), "--wait");
          });
      WriterPod.assertStored(writer.stop(), kubernetes, release.pod(0));
      release.assertConverged();
    }
  }

  private static String overlay(Path folder, Path base, String image) throws IOException {
    Path relative = Files.createDirectory(folder).toRealPath().relativize(base.toRealPath());
    Files.writeString(
        folder.resolve("kustomization.yaml"),
        OVERLAY.replace("IMAGE", image).replace("BASE", "'" + relative + "'"));
    return folder.toString();
  }

  private static void apply(Kubernetes kubernetes, String overlay) {
    kubernetes.run("apply", "--kustomize", overlay);
    kubernetes.awaitReady();
  }
}
