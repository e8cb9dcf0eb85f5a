package io.quorate.it.deployment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.quorate.command.LoopbackPort;
import io.quorate.it.support.container.ContainerEngine;
import io.quorate.it.support.container.EngineCondition;
import io.quorate.it.support.util.Command;
import io.quorate.it.support.util.Eventually;
import io.quorate.it.support.util.JarRun;
import io.quorate.it.support.util.Jars;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** A student's way from a Compose file with a Python store to a report. */
@Tag("containers")
@ExtendWith(EngineCondition.class)
final class StudentStoreIT {
  private static final Path SOURCES = Path.of("src", "test", "resources", "lab");
  private static final String COMPOSE_FILE = "docker-compose.yml";
  private static final String PROJECT = ContainerEngine.COMPOSE_PROJECT + "-lab";
  private static final String IMAGE = "lab-store:" + ContainerEngine.COMPOSE_TAG;

  private final Map<String, String> variables = new HashMap<>(System.getenv());

  @AfterEach
  void remove() {
    ContainerEngine.removeAll(ContainerEngine.COMPOSE_LABEL, PROJECT);
    ContainerEngine.removeImage(IMAGE);
  }

  @Test
  @Timeout(value = 10, unit = TimeUnit.MINUTES)
  void composeFileLeadsToAReportWithAStoppedFollower(@TempDir Path directory) throws Exception {
    assumeTrue(
        ComposeProject.command().isPresent() || EngineCondition.isRequired(),
        "needs Docker Compose");
    List<String> compose = ComposeProject.command().orElseThrow();
    variables.keySet().removeIf(name -> name.startsWith("COMPOSE_"));
    variables.put("DOCKER_HOST", ContainerEngine.host());
    variables.put("COMPOSE_PROJECT_NAME", PROJECT);
    Files.copy(SOURCES.resolve(COMPOSE_FILE), directory.resolve(COMPOSE_FILE));
    Files.writeString(
        directory.resolve(".env"),
        "IMAGE=" + IMAGE + "\nLEADER_PORT=" + LoopbackPort.next() + "\n");
    String label = ContainerEngine.LABEL + "=" + ContainerEngine.RUN;
    run(
        SOURCES,
        List.of("docker"),
        "build",
        "--quiet",
        "--force-rm",
        "--label",
        label,
        "--tag",
        IMAGE,
        ".");
    run(directory, compose, "up", "-d");

    Path target = directory.resolve("quorate.target");
    Eventually.asserted(
        () ->
            assertThat(quorate("target", directory.toString(), "--force").printed())
                .contains("config reads it", "POST /write", "GET /read/{key}")
                .doesNotContain("CHECK"));
    Files.writeString(target, "settle = 4s\n", StandardOpenOption.APPEND);
    Path out = directory.resolve("out");
    JarRun sweep =
        quorate("sweep", "--verdicts-only", "--target=" + target, "--w=2,3", "--out=" + out);

    // On a busy machine, the verdicts that rely on timing may stay open.
    assertThat(sweep.exitStatus()).as(sweep.printed()).isIn(0, 5);
    JsonNode audit = new ObjectMapper().readTree(out.resolve("sweep.json").toFile()).path("audit");
    assertThat(List.of("agreement", "retention", "follower_writes", "outage", "catch_up"))
        .map(question -> audit.path(question).path("finding").asText())
        .as(sweep.printed())
        .containsExactly(
            "converged", "writes_kept", "refuses_writes", "quorum_enforced", "stays_behind");
    assertThat(Files.readString(out.resolve("report.html")))
        .contains("Writes with w=2 succeed. Writes with w=3 are not confirmed.");
    assertThat(run(directory, compose, "ps", "--services", "--filter", "status=running").lines())
        .containsExactlyInAnyOrder("leader", "follower1", "follower2", "follower3");
    assertThat(directory.resolve(COMPOSE_FILE))
        .hasSameBinaryContentAs(SOURCES.resolve(COMPOSE_FILE));
  }

  private JarRun quorate(String... arguments) throws Exception {
    return JarRun.of(Jars.LOADGEN, variables, arguments);
  }

  private String run(Path directory, List<String> program, String... arguments) {
    List<String> command = new ArrayList<>(program);
    command.addAll(List.of(arguments));
    return Command.output(Jars.builder(command, variables).directory(directory.toFile()));
  }
}
