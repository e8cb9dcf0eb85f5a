package io.quorate.it.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.quorate.client.QuorateClient;
import io.quorate.client.http.Credentials;
import io.quorate.client.http.NodeUrl;
import io.quorate.client.http.Request;
import io.quorate.client.http.Response;
import io.quorate.client.http.Transport;
import io.quorate.command.LoopbackPort;
import io.quorate.it.Nodes;
import io.quorate.it.support.cluster.Cluster;
import io.quorate.it.support.cluster.ClusterPlan;
import io.quorate.it.support.cluster.NodeHandle;
import io.quorate.it.support.util.Command;
import io.quorate.it.support.util.Jars;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** The Spring Boot example passes its tests, and runs as a packaged jar with Netty 4.1. */
@Tag("soak")
final class SpringExampleIT {
  private static final int TERMINATED = 143;

  @RegisterExtension private final Nodes nodes = new Nodes();

  private final int port = LoopbackPort.next();

  @Test
  @Timeout(600)
  void exampleOutlastsAFailoverAndReleasesItsLockAtSigterm(@TempDir Path directory)
      throws Exception {
    ExampleProject project = ExampleProject.copy("spring-boot", directory);
    Command build = Command.run(project.maven("package", "-DargLine=-XX:TieredStopAtLevel=1"));
    assertThat(build.status()).as(build.printed()).isZero();
    assertThat(project.read("target/surefire-reports/example.ApplicationTest.txt"))
        .contains("Tests run: 4, Failures: 0, Errors: 0, Skipped: 0");
    String metrics = project.read("src/main/java/example/QuorateMetrics.java");
    assertThat(Files.readString(ExampleProject.ROOT.resolve("docs/build/java-client.md")))
        .contains(metrics.substring(metrics.indexOf("record ")));

    Cluster cluster = nodes.processes(ClusterPlan.withDisks(2).withElections());
    String urls = cluster.nodes().stream().map(NodeHandle::url).collect(Collectors.joining(","));
    Path log = nodes.directory().resolve("application.log");
    Process application = start(project, urls, log);
    try (QuorateClient client = QuorateClient.connect(urls)) {
      expectService(client, "before");
      String holder = client.get("locks/report").orElseThrow().text();

      cluster.leader().kill();
      cluster.awaitLeader();
      expectService(client, "after");
      assertThat(client.get("locks/report").orElseThrow().text()).isEqualTo(holder);
      eventually(() -> get("/actuator/metrics/quorate.leader.changes").status() == 200);
      assertThat(get("/actuator/metrics/quorate.calls").text()).contains("BATCH", "SUCCESS");

      application.destroy();
      assertThat(application.waitFor()).isEqualTo(TERMINATED);
      assertThat(client.get("locks/report")).isEmpty();
      assertThat(Files.readString(log)).doesNotContain("still blocks", "NoClassDefFoundError");
    } finally {
      application.destroyForcibly();
    }
  }

  private Process start(ExampleProject project, String urls, Path log) {
    return Command.start(
        new ProcessBuilder(
                Jars.java(),
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "-jar",
                project.directory().resolve("target/quorate-spring-boot-1.jar").toString(),
                "--server.address=127.0.0.1",
                "--server.port=" + port,
                "--quorate.urls=" + urls)
            .redirectErrorStream(true)
            .redirectOutput(log.toFile()));
  }

  /** The application follows its configuration, runs its job, and is healthy. */
  private void expectService(QuorateClient client, String greeting) {
    client.put("config/greeting", greeting);
    client.delete("reports");
    eventually(() -> get("/greeting").text().equals(greeting));
    eventually(() -> client.get("reports").isPresent());
    eventually(() -> get("/actuator/health").status() == 200);
  }

  private static void eventually(Callable<Boolean> condition) {
    await().atMost(Duration.ofMinutes(2)).ignoreExceptions().until(condition);
  }

  private Response get(String path) throws IOException {
    try (Transport http = new Transport(Credentials.NONE)) {
      return http.send(new NodeUrl("127.0.0.1", port), Request.get(path), Duration.ofSeconds(30));
    }
  }
}
