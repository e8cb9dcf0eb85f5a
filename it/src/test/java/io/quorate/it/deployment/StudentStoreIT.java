package io.quorate.it.deployment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.quorate.it.support.container.ContainerEngine;
import io.quorate.it.support.container.EngineCondition;
import io.quorate.it.support.util.Command;
import io.quorate.it.support.util.Jars;
import io.quorate.loadgen.grader.grade.Submission;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/**
 * Grades Python stores in containers. All folders are named lab4, and publish one port that is in
 * use.
 */
@Tag("containers")
@Tag("soak")
@ExtendWith(EngineCondition.class)
@Timeout(value = 20, unit = TimeUnit.MINUTES)
final class StudentStoreIT {
  private static final Path SOURCES = Path.of("src", "test", "resources", "lab");
  private static final String IMAGE = "lab-python:" + ContainerEngine.COMPOSE_TAG;

  /** On a busy machine, the verdicts that rely on timing may stay open. */
  private static final String CORRECT =
      ",(pass|inconclusive),.*,converged,.*,writes_kept,.*,refuses_writes,pass,quorum_enforced,fail,stays_behind,.*,pass,deletes_applied.*";

  @AutoClose
  private final ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());

  private final Path directory;
  private final Path results;
  private final Path printed;
  private final List<Submission> stores = new ArrayList<>();
  private final List<Process> runs = new ArrayList<>();

  StudentStoreIT(@TempDir Path directory) throws IOException {
    this.directory = directory.toRealPath();
    results = this.directory.resolve("quorate-grades");
    printed = directory.resolve("printed");
  }

  @BeforeAll
  static void buildPython() {
    assumeTrue(
        ComposeProject.command().isPresent() || EngineCondition.isRequired(),
        "needs Docker Compose");
    String label = ContainerEngine.LABEL + "=" + ContainerEngine.RUN;
    docker("build", "--quiet", "--force-rm", "--label", label, "--tag", IMAGE, SOURCES.toString());
  }

  @AfterAll
  static void removePython() {
    ContainerEngine.removeImage(IMAGE);
  }

  @AfterEach
  void nothingIsLeftBehind() throws InterruptedException {
    for (Process run : runs) {
      run.destroy();
      run.waitFor();
    }
    String all =
        docker("ps", "--all") + docker("network", "ls") + docker("volume", "ls") + docker("images");
    for (Submission store : stores) {
      assertThat(all).doesNotContain(store.project());
      assertThat(store.folder().toFile().list())
          .containsExactlyInAnyOrder(".env", "Dockerfile", "docker-compose.yml", "store.py");
    }
    assertThat(results).isDirectoryNotContaining("glob:**/.mounts*");
  }

  @Test
  void studentGradesTheCurrentFolder() throws Exception {
    Path folder = student("ann", code -> code);
    Files.writeString(folder.resolve(".env"), "MAX_DELAY_MS=60\n", StandardOpenOption.APPEND);
    assertThat(grade(folder).waitFor()).as(Files.readString(printed)).isIn(0, 5);
    assertThat(rows()).singleElement().asString().matches("ann" + CORRECT);
    assertThat(report("ann")).contains("ann: verdicts", "class=\"sample\"");
    assertThat(results.resolve("ann/store.log")).content().contains("listening");

    grade(folder, "--advisory=agreement").waitFor();
    assertThat(printed)
        .content()
        .contains("skipped", results.resolve("ann/report.html").toString());
    assertThat(report("ann")).contains("agree? (Advice only)");
  }

  @Test
  void classIsGradedInOneCommand() throws Exception {
    student("ann", code -> code);
    student("bob", code -> code.replace("os.environ[\"ROLE\"] != \"leader\"", "False"));
    Files.writeString(
        student("cyd", code -> code).resolve("Dockerfile"),
        "FROM " + IMAGE + "\nCOPY forgotten.txt .\n");
    student("dan", code -> "import time; time.sleep(15)\n" + code);

    assertThat(grade(directory, "ann/lab4", "bob/lab4", "cyd/lab4", "dan/lab4").waitFor())
        .as(Files.readString(printed))
        .isOne();
    assertThat(rows())
        .satisfiesExactly(
            row -> assertThat(row).matches("ann" + CORRECT),
            row -> assertThat(row).startsWith("bob,fail,").contains("accepts_writes"),
            row ->
                assertThat(row).startsWith("cyd,none,").contains("does not build", "forgotten.txt"),
            row -> assertThat(row).matches("dan" + CORRECT));
    assertThat(report("ann")).contains("raises it to 0-300 ms");
    assertThat(report("cyd")).contains("forgotten.txt");

    assertThat(grade(directory, "ann/lab4", "bob/lab4", "--advisory=follower_writes").waitFor())
        .isIn(0, 5);
    assertThat(printed).content().doesNotContain("building");
    assertThat(rows()).as("with those of the first run").hasSize(4);
  }

  @Test
  void signalEndsTheRun() throws Exception {
    Process run = grade(student("ann", code -> code));
    while (!Files.readString(printed).contains("checking w=2")) {
      assertThat(run.waitFor(100, TimeUnit.MILLISECONDS)).as(Files.readString(printed)).isFalse();
    }
    assertThat(docker("ps", "--filter=name=" + stores.get(0).project())).doesNotContain("0.0.0.0");
    run.destroy();
    run.waitFor();
    assertThat(report("ann")).contains("stopped by the user");
  }

  @Test
  void storeThatHangsRunsIntoItsLimit() throws Exception {
    assertThat(
            grade(student("ann", code -> "import time; time.sleep(3600)"), "--limit=20s").waitFor())
        .isOne();
    assertThat(report("ann")).contains("raise --limit");
  }

  /** Without the limits, both stores would start. */
  @Test
  void runawayStoreIsStoppedAtItsLimit() throws Exception {
    String asLeader = "import os, threading, time\nif os.environ['ROLE'] == 'leader':\n  ";
    String memory = "leak = b'x' * (2200 << 20)\n";
    String threads =
        "for _ in range(4200): threading.Thread(target=time.sleep, args=(600,), daemon=True).start()\n";
    student("ann", code -> asLeader + memory + code);
    student("bob", code -> asLeader + threads + code);

    assertThat(grade(directory, "ann/lab4", "bob/lab4").waitFor()).isOne();
    assertThat(rows()).hasSize(2).allMatch(row -> row.contains("exited"));
    assertThat(report("ann")).contains("2 GiB of memory");
    assertThat(report("bob")).contains("start new thread");
  }

  @Test
  void buildRunsWithinItsLimit() throws Exception {
    String limit = "cat /sys/fs/cgroup/memory.max /sys/fs/cgroup/memory/memory.limit_in_bytes";
    Files.writeString(
        student("ann", code -> code).resolve("Dockerfile"),
        "FROM " + IMAGE + "\nRUN " + limit + "; exit 137\n");

    assertThat(grade(directory, "ann/lab4").waitFor()).isOne();
    assertThat(results.resolve("ann/store.log")).content().contains(Long.toString(4L << 30));
    assertThat(rows()).singleElement().asString().contains("4096 MiB of memory");
  }

  private Path student(String name, UnaryOperator<String> edit) throws IOException {
    Path folder = Files.createDirectories(directory.resolve(name).resolve("lab4"));
    Files.copy(SOURCES.resolve("docker-compose.yml"), folder.resolve("docker-compose.yml"));
    Files.writeString(folder.resolve(".env"), "LEADER_PORT=" + taken.getLocalPort() + "\n");
    Files.writeString(folder.resolve("Dockerfile"), "FROM " + IMAGE + "\nCOPY store.py .\n");
    Files.writeString(
        folder.resolve("store.py"), edit.apply(Files.readString(SOURCES.resolve("store.py"))));
    stores.add(new Submission(name, folder, results.resolve(name)));
    return folder;
  }

  private Process grade(Path from, String... arguments) {
    List<String> program =
        List.of(
            Jars.java(),
            "-jar",
            Jars.LOADGEN.toAbsolutePath().toString(),
            "grade",
            "--out=" + results);
    Process run =
        Command.start(
            builder(program, arguments)
                .directory(from.toFile())
                .redirectErrorStream(true)
                .redirectOutput(printed.toFile()));
    runs.add(run);
    return run;
  }

  private List<String> rows() throws IOException {
    return Files.readString(results.resolve("verdicts.csv")).lines().skip(1).toList();
  }

  private String report(String student) throws IOException {
    return Files.readString(results.resolve(student).resolve("report.html"));
  }

  private static String docker(String... arguments) {
    return Command.output(builder(List.of("docker"), arguments));
  }

  private static ProcessBuilder builder(List<String> program, String... arguments) {
    Map<String, String> variables = new HashMap<>(System.getenv());
    variables.put("DOCKER_HOST", ContainerEngine.host());
    return Jars.builder(Stream.concat(program.stream(), Stream.of(arguments)).toList(), variables);
  }
}
