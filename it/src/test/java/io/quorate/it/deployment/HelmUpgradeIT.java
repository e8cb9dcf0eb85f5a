package io.quorate.it.deployment;

import static io.quorate.it.deployment.HelmRelease.CHART;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.it.support.util.Command;
import io.quorate.it.support.util.Eventually;
import io.quorate.it.support.util.Jars;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * A secured cluster with a continuous backup: installed anew, and upgraded from the last release.
 */
@Tag("soak")
@Isolated
@Timeout(value = 60, unit = TimeUnit.MINUTES)
final class HelmUpgradeIT {

  private static final String VALUES = "security.enabled=true,continuousBackup.enabled=true";
  private static final String BACKUP = "deploy/quorate-continuous";

  /** What the operator upgrades first. */
  enum First {
    CHART,
    IMAGE
  }

  @BeforeAll
  static void needsHelm() {
    HelmRelease.assumeHelm();
  }

  @Test
  void newReleaseRecordsItsWritesAndRefusesAnEarlierImage() {
    try (Kubernetes kubernetes = new Kubernetes()) {
      HelmRelease release = new HelmRelease(kubernetes, "quorate");
      release.install(VALUES, "--wait");
      release.assertConverged();
      assertRecords(release, "installed");

      String generation = kubernetes.field(BACKUP, ".metadata.generation");
      Command refused =
          Command.run(release.upgradeCommand("image.tag=1.6.0").redirectErrorStream(true));
      assertThat(refused.status()).isNotZero();
      assertThat(refused.printed()).contains("2.0 or later");
      assertThat(kubernetes.field(BACKUP, ".metadata.generation")).isEqualTo(generation);
    }
  }

  @ParameterizedTest
  @EnumSource(First.class)
  void chartAndImageAreUpgradedSeparately(First first, @TempDir Path files) throws IOException {
    String oldChart = LastRelease.kubernetesFiles(files).resolve("helm/quorate").toString();
    try (Kubernetes kubernetes = new Kubernetes();
        WriterPod writer = new WriterPod()) {
      HelmRelease release = new HelmRelease(kubernetes, "quorate");
      release.helm(
          "install",
          release.name(),
          oldChart,
          "--values=" + oldChart + "/values-one-machine.yaml",
          "--set=" + VALUES,
          HelmRelease.withImage(LastRelease.IMAGE),
          "--wait",
          Kubernetes.TIMEOUT);
      release.start(writer, files);
      assertRecords(release, "released");

      if (first == First.CHART) {
        upgrade(release, writer, CHART, LastRelease.IMAGE);
      } else {
        upgrade(release, writer, oldChart, Kubernetes.IMAGE);
      }
      assertRecords(release, "half-upgraded");
      upgrade(release, writer, CHART, Kubernetes.IMAGE);
      assertRecords(release, "upgraded");

      assertThat(release.quorate("version")).contains(Jars.VERSION);
      WriterPod.assertStored(writer.stop(), kubernetes, release.pod(0));
      release.assertConverged();
      assertThat(besideBackup(kubernetes, "history stage --from backups"))
          .contains("released", "half-upgraded");
      besideBackup(kubernetes, "verify backups");
    }
  }

  /** Runs the manual's command, under which no write may fail. */
  private static void upgrade(HelmRelease release, WriterPod writer, String chart, String image) {
    Runnable upgrade =
        () ->
            release.helm(
                "upgrade",
                release.name(),
                chart,
                "--reset-then-reuse-values",
                HelmRelease.withImage(image),
                "--wait",
                Kubernetes.TIMEOUT);
    assertThat(writer.failuresDuring(chart + " with " + image, upgrade)).isEmpty();
  }

  private static void assertRecords(HelmRelease release, String stage) {
    release.quorate("put stage " + stage);
    Eventually.asserted(
        Kubernetes.WAIT_LIMIT,
        () ->
            assertThat(besideBackup(release.kubernetes(), "history stage --from backups"))
                .contains(stage));
  }

  private static String besideBackup(Kubernetes kubernetes, String line) {
    return kubernetes.run("exec", BACKUP, "--", "sh", "-c", "quorate " + line);
  }
}
