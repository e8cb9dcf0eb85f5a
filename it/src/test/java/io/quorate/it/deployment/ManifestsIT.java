package io.quorate.it.deployment;

import io.quorate.it.support.util.Command;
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

/** An installation of release 1.6, upgraded to the current manifests and then to the chart. */
@Tag("soak")
@Isolated
@Timeout(value = 60, unit = TimeUnit.MINUTES)
final class ManifestsIT {

  private static final String RELEASED_COMMIT = "897de36";
  private static final String RELEASED_IMAGE =
      System.getProperty("quorate.image.released", "quorate:1.6");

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
      String archive = files.resolve("released.tar").toString();
      Command.output(
          new ProcessBuilder(
              "git", "-C", "..", "archive", "--output=" + archive, RELEASED_COMMIT, "kubernetes"));
      Command.output(new ProcessBuilder("tar", "-xf", archive, "-C", files.toString()));
      apply(kubernetes, overlay(files.resolve("old"), files.resolve("kubernetes"), RELEASED_IMAGE));
      writer.start("http://quorate." + kubernetes.namespace() + ":8080", "", "unused", files);
      writer.failuresDuring("release 1.6", () -> {});

      String current = overlay(files.resolve("new"), Path.of("..", "kubernetes"), Kubernetes.IMAGE);
      writer.failuresDuring("upgrade from 1.6", () -> apply(kubernetes, current));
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
