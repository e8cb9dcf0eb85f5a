package io.quorate.it.deployment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import io.quorate.it.support.util.Command;
import io.quorate.it.support.util.Eventually;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/** The chart in the cluster that KUBECONFIG points to. One machine is enough. */
@Tag("soak")
@Isolated
@Timeout(value = 60, unit = TimeUnit.MINUTES)
final class HelmIT {

  @BeforeAll
  static void needsHelm() {
    HelmRelease.assumeHelm();
  }

  @Test
  void securedClusterScalesWithoutAFailedWriteAndSurvivesItsPods(@TempDir Path files)
      throws IOException {
    try (Kubernetes kubernetes = new Kubernetes();
        WriterPod writer = new WriterPod()) {
      HelmRelease release = new HelmRelease(kubernetes, "shop-quorate");
      release.install("security.enabled=true", "--wait");
      release.start(writer, files);
      assertThat(writer.failuresDuring("secured install", release::test)).isEmpty();
      scale(release, writer);
      String advertised =
          kubernetes.run("exec", release.pod(1), "--", "printenv", "ADVERTISE_URL").strip();
      assertThat(writer.resolves(URI.create(advertised).getHost())).as(advertised).isTrue();
      assertThat(release.quorate("status --url " + advertised)).contains("3 of 3 nodes");

      assertThat(
              writer.failuresDuring("rolling update", () -> release.upgrade("env.LOG_FORMAT=json")))
          .isEmpty();
      writer.failuresDuring("volume lost", () -> release.loseVolume(0));
      writer.failuresDuring(
          "all pods restarted",
          () -> {
            kubernetes.run("delete", "pods", "--selector=app.kubernetes.io/name=quorate");
            release.awaitPods(3);
          });
      WriterPod.assertStored(writer.stop(), kubernetes, release.pod(0));
      release.assertConverged();
    }
  }

  private static void scale(HelmRelease release, WriterPod writer) {
    Kubernetes kubernetes = release.kubernetes();
    String uid = kubernetes.field("pod/" + release.pod(2), ".metadata.uid");
    assertThat(writer.failuresDuring("3 to 5", () -> release.scale(5))).isEmpty();
    release.quorate("switchover " + release.pod(4) + ":8080");
    assertThat(writer.failuresDuring("5 to 3, the leader removed", () -> release.scale(3)))
        .isEmpty();
    assertThat(writer.failuresDuring("3 to 5, old volumes", () -> release.scale(5))).isEmpty();

    writer.failuresDuring(
        "kubectl scale, and its remedy",
        () -> {
          kubernetes.run("scale", "statefulset/" + release.name(), "--replicas=3");
          Eventually.asserted(
              Kubernetes.WAIT_LIMIT,
              () ->
                  assertThat(release.quorate("status"))
                      .containsPattern("--remove \\S+" + release.pod(3))
                      .containsPattern("--remove \\S+" + release.pod(4))
                      .contains("replicaCount"));
          release.scale(3);
        });
    // These volumes do not know that their nodes were removed.
    assertThat(
            writer.failuresDuring(
                "3 to 5, volumes of members", () -> release.scale(5, "--force-conflicts")))
        .isEmpty();
    assertThat(
            writer.failuresDuring(
                "rollback to 3",
                () -> {
                  release.helm("rollback", release.name(), "--wait");
                  release.assertSize(3);
                }))
        .isEmpty();
    assertThat(kubernetes.field("pod/" + release.pod(2), ".metadata.uid"))
        .as("scaling restarts no pod")
        .isEqualTo(uid);
  }

  @Test
  void backupStartsALargerClusterInAnotherNamespace(@TempDir Path files) throws IOException {
    String backup = files.resolve("backup").toString();
    List<String> saved;
    try (Kubernetes kubernetes = new Kubernetes();
        WriterPod writer = new WriterPod()) {
      HelmRelease release = new HelmRelease(kubernetes, "quorate");
      release.install("security.enabled=true,backup.enabled=true,backup.keep=2", "--wait");
      release.start(writer, files);
      assertThat(
              writer.failuresDuring(
                  "two backups",
                  () -> List.of("first", "second").forEach(job -> backUp(kubernetes, job))))
          .isEmpty();
      saved = writer.confirmedKeys();
      backUp(kubernetes, "third");
      assertThat(Command.output(release.plugin("backups", "quorate"))).hasLineCount(2);
      Command.output(release.plugin("fetch", "quorate", backup));
    }
    try (Kubernetes kubernetes = new Kubernetes();
        WriterPod writer = new WriterPod()) {
      HelmRelease copy = new HelmRelease(kubernetes, "quorate-copy");
      copy.install("security.enabled=true,restore.enabled=true,replicaCount=4");
      String damaged = Files.writeString(files.resolve("damaged"), "no backup").toString();
      assertThat(Command.succeeds(copy.plugin("restore", copy.name(), damaged))).isFalse();
      Command.output(copy.plugin("restore", copy.name(), backup));
      copy.assertSize(4);
      assertThat(Command.succeeds(copy.plugin("restore", copy.name(), backup))).isFalse();
      copy.loseVolume(1);
      WriterPod.assertStored(saved, kubernetes, copy.pod(0));
      copy.start(writer, files);
      assertThat(writer.failuresDuring("restored cluster", copy::test)).isEmpty();
    }
  }

  private static void backUp(Kubernetes kubernetes, String job) {
    kubernetes.run("create", "job", job, "--from=cronjob/quorate-backup");
    kubernetes.await("job/" + job, ".status.succeeded", "1");
  }

  @Test
  void runningClusterIsSecuredInTwoStepsAndSwept(@TempDir Path report) {
    try (Kubernetes kubernetes = new Kubernetes()) {
      HelmRelease release = new HelmRelease(kubernetes, "quorate");
      release.install("networkPolicy.enabled=true", "--wait");
      release.assertConverged();
      assertThat(refusal(release, "security.enabled=true")).contains("first upgrade with");
      release.upgrade("security.enabled=true,security.tls=optional");
      release.upgrade("security.tls=required");
      assertThat(refusal(release, "security.enabled=false"))
          .contains("would become unauthenticated");
      assertThat(refusal(release, "security.existingTokenSecret=quorate-ca"))
          .contains("lacks the key clients");
      release.assertConverged();
      Command.output(
          release.plugin("sweep", "quorate", report.toString(), "--quick", "--writes=200"));
      assertThat(report).isDirectoryContaining("glob:**.html");

      release.helm("uninstall", release.name(), "--wait");
      // A release with existing secrets leaves no generated ones behind.
      kubernetes.run("delete", "secret", "quorate-clients", "quorate-certificate", "quorate-ca");
      ProcessBuilder reinstall = release.upgradeCommand("security.enabled=false");
      reinstall.command().add("--install");
      assertThat(refusal(reinstall)).contains("would be served unauthenticated");
    }
  }

  @Test
  void unsecuredClusterAdmitsAnotherNamespaceOnlyOnceItIsNamed(@TempDir Path files)
      throws IOException {
    try (Kubernetes kubernetes = new Kubernetes();
        Kubernetes other = new Kubernetes()) {
      HelmRelease release = new HelmRelease(kubernetes, "quorate");
      release.install("replicaCount=3", "--wait");
      release.assertConverged();
      startClient(other, files);
      String url = "http://quorate." + kubernetes.namespace() + ".svc:8080";
      ProcessBuilder put =
          other.command("exec", "client", "--", "quorate", "put", "key", "value", "--url", url);
      assertThat(Command.succeeds(put)).isFalse();

      release.upgrade(HelmRelease.admitting(other.namespace()));
      Eventually.asserted(Kubernetes.WAIT_LIMIT, () -> assertThat(Command.succeeds(put)).isTrue());
      release.assertConverged();
    }
  }

  /** Starts the pod "client", or skips the test if a policy cannot cut that pod off from DNS. */
  private static void startClient(Kubernetes home, Path files) throws IOException {
    Path policy =
        Files.writeString(
            files.resolve("policy.yaml"),
            """
            apiVersion: networking.k8s.io/v1
            kind: NetworkPolicy
            metadata: {name: no-egress}
            spec: {podSelector: {}, policyTypes: [Egress]}
            """);
    home.run("create", "--filename=" + policy);
    home.await("serviceaccount/default", ".metadata.name", "default");
    home.run(
        "run",
        "client",
        "--image=" + Kubernetes.IMAGE,
        "--image-pull-policy=IfNotPresent",
        "--command",
        "--",
        "sleep",
        "infinity");
    home.await("pod/client", ".status.phase", "Running");
    ProcessBuilder lookup =
        home.command("exec", "client", "--", "getent", "hosts", "kubernetes.default.svc");
    assumeFalse(Command.succeeds(lookup), "the network plugin enforces no policies");
    home.run("delete", "--filename=" + policy);
    Eventually.asserted(Kubernetes.WAIT_LIMIT, () -> assertThat(Command.succeeds(lookup)).isTrue());
  }

  @Test
  void rollbackDoesNotExposeSecuredData() {
    try (Kubernetes kubernetes = new Kubernetes()) {
      HelmRelease release = new HelmRelease(kubernetes, "quorate");
      release.install("replicaCount=3", "--wait");
      release.upgrade("security.enabled=true,security.tls=optional");
      release.upgrade("security.tls=required");
      release.quorate("put secret value");

      release.helm("rollback", release.name(), "1", Kubernetes.TIMEOUT);
      kubernetes.await(
          "pod/" + release.pod(2),
          ".status.containerStatuses[0].lastState.terminated.exitCode",
          "1");
      Eventually.asserted(
          Kubernetes.WAIT_LIMIT,
          () ->
              assertThat(Command.run(kubernetes.command("logs", release.pod(2))).printed())
                  .contains("security.allowUnsecured"));
      assertThat(release.quorate("get secret")).contains("value");

      ProcessBuilder repair = release.upgradeCommand("security.enabled=true");
      repair.command().remove("--wait");
      Command.output(repair);
      kubernetes.run("delete", "pod", release.pod(2), "--ignore-not-found");
      release.awaitPods(3);

      release.upgrade("security.tls=optional");
      release.upgrade("security.enabled=false,security.allowUnsecured=true");
      release.assertConverged();
    }
  }

  @Test
  void writesSpanZonesAndSurviveTheLossOfOne() {
    try (Kubernetes kubernetes = new Kubernetes()) {
      HelmRelease release = new HelmRelease(kubernetes, "quorate");
      // One machine has one zone label, so each pod names its own zone.
      release.install("env.ZONE=$(POD_NAME),env.WRITE_ZONES=2", "--wait");
      release.quorate("put key value --zones 3");
      assertThat(release.quorate("status --check")).contains("without zone quorate-2: writable");
      assertThat(refusal(release, "instanceOverride=other")).contains("set it to quorate");
      release.loseVolume(2);
      assertThat(release.quorate("backup - | wc -c").strip()).isNotEqualTo("0");
      release.assertConverged();
    }
  }

  private static String refusal(HelmRelease release, String values) {
    return refusal(release.upgradeCommand(values));
  }

  private static String refusal(ProcessBuilder helm) {
    Command result = Command.run(helm.redirectErrorStream(true));
    assertThat(result.status()).as(result.printed()).isNotZero();
    return result.printed();
  }
}
