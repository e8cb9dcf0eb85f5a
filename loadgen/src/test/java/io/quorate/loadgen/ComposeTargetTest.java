package io.quorate.loadgen;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.quorate.command.CommandException;
import io.quorate.command.ExitStatus;
import io.quorate.command.process.Launcher;
import io.quorate.loadgen.grader.compose.ComposeProject;
import io.quorate.loadgen.grader.compose.SourceCheck;
import io.quorate.loadgen.grader.compose.TargetDraft;
import io.quorate.loadgen.grader.external.Corrections;
import io.quorate.loadgen.grader.external.TargetFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * {@code quorate target}, with a script in place of Compose. Only ports of the test's own are
 * probed.
 */
final class ComposeTargetTest {
  private static final String COMPOSE =
      """
      x-node: &node
        build: .
      services:
        leader:
          <<: *node
          ports: ["8000:5000"]
          environment:
            - WRITE_QUORUM=3
            - MIN_DELAY_MS=${MIN:-5}
            - MAX_DELAY_MS=${MAX:-500}
            - FOLLOWERS=http://follower2:5000,http://follower10:5001
        follower10:
          <<: *node
        follower2:
          <<: *node
          ports:
            - target: 5000
              published: 8002
        follower-tests:
          <<: *node
        cache:
          image: redis
      """;

  /** Prints the file of {@code docker compose -f FILE config} as it is. */
  private static final String PRINT_FILE = "/bin/cat \"$3\"";

  private final Path directory;
  private final Path programs;
  private String printed = "";

  ComposeTargetTest(@TempDir Path directory, @TempDir Path programs) throws IOException {
    this.directory = directory;
    this.programs = programs;
    installCompose(PRINT_FILE);
  }

  private void installCompose(String config) throws IOException {
    Path docker = programs.resolve("docker");
    Files.writeString(
        docker, "#!/bin/sh\n[ \"$2\" != version ] || { echo 2.6.1; exit; }\n" + config + "\n");
    Files.setPosixFilePermissions(docker, PosixFilePermissions.fromString("rwx------"));
  }

  private TargetDraft draft(String compose) throws IOException, CommandException {
    Files.writeString(directory.resolve("compose.yaml"), compose);
    return draft();
  }

  private TargetDraft draft() throws CommandException, IOException {
    TargetDraft draft =
        TargetDraft.inPlace(
            ComposeProject.preview(directory, Map.of(), SourceCheck.NONE), directory, "");
    draft.complete(null);
    return draft;
  }

  /** Runs the command in a process of its own, because Java finds programs only on its own PATH. */
  private int run(String... flags) throws IOException, InterruptedException {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.add("-XX:TieredStopAtLevel=1");
    command.add("--enable-native-access=ALL-UNNAMED"); // as in the manifest of the jar
    command.addAll(List.of(Main.class.getName(), "target", directory.toString()));
    command.addAll(List.of(flags));
    Map<String, String> variables =
        Map.of("PATH", programs.toString(), "CLASSPATH", System.getProperty("java.class.path"));
    Process process = Launcher.builder(command, variables).redirectErrorStream(true).start();
    printed = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    return process.waitFor();
  }

  private void assertRefused(String message) {
    assertThatExceptionOfType(CommandException.class)
        .isThrownBy(this::draft)
        .satisfies(
            refusal -> {
              assertThat(refusal.status()).isEqualTo(ExitStatus.BAD_USAGE);
              assertThat(refusal.line()).contains(message).hasLineCount(1);
            });
  }

  @ParameterizedTest
  @ValueSource(strings = {"UTF-8", "x-UTF-16LE-BOM"})
  void findsTheNodesTheDelayAndTheQuorum(String charset) throws Exception {
    Files.write(
        directory.resolve("docker-compose.yml"),
        ((charset.equals("UTF-8") ? "\uFEFF" : "") + COMPOSE.replace("\n", "\r\n"))
            .getBytes(charset));
    Files.writeString(directory.resolve(".env"), "\uFEFFMAX=900 # ms\r\n");
    TargetDraft draft = draft();
    assertThat(draft.targetText())
        .contains(
            "leader = http://127.0.0.1:8000\n",
            "followers = http://127.0.0.1:8002, http://127.0.0.1:18",
            "delay = 5-900 ms\n",
            "quorum.command = QUORATE_W={w} docker compose -f docker-compose.yml -f quorate.override.yml up",
            "--build leader follower2 follower10\n",
            "kill follower2\n",
            "kill follower10\n",
            "start follower10\n")
        .doesNotContain("unverified", "guessed");
    assertThat(draft.overrideText())
        .contains("WRITE_QUORUM: ${QUORATE_W:-3}")
        .containsPattern("follower10:\\s+ports:\\s+- 127.0.0.1:18\\d+:5001")
        .doesNotContain("follower2");
  }

  @Test
  void readsRolesFlagsFilesOfVariablesAndTheStudentsOverride() throws Exception {
    Files.writeString(directory.resolve("node.env"), "export ROLE='follower'\n");
    Files.writeString(
        directory.resolve("compose.override.yaml"), "services: {b: {ports: ['127.0.0.1:81:22']}}");
    TargetDraft draft =
        draft(
            """
            services:
              a:
                image: store
                command: run --role leader --quorum 2 --port 22 --max-delay 250ms --note '$$HOME x'
              b: {image: store, env_file: node.env}
              c: {extends: b}
            """);
    assertThat(draft.targetText())
        .contains(
            "followers = http://127.0.0.1:81, ",
            "delay = 0-250 ms",
            "-f compose.yaml -f compose.override.yaml -f",
            "CHECK: guessed port 22 inside c.");
    assertThat(draft.overrideText()).contains("- ${QUORATE_W:-2}", "- $$HOME x");
  }

  @Test
  void serviceThatRunsSeveralFollowersGivesEachAUrlAndIsNotStopped() throws Exception {
    TargetDraft draft =
        draft(
            """
            services:
              leader: {ports: ['80:80'], environment: {PEERS: 'followers:1,followers:2,followers:3'}}
              followers: {ports: ['81:1']}
            """);
    assertThat(draft.targetText())
        .containsPattern("followers = http://127.0.0.1:81(, http://127.0.0.1:18\\d+){2}\n")
        .doesNotContain("follower.stop");
    assertThat(draft.overrideText()).containsPattern("18\\d+:2\\s+- 127.0.0.1:18\\d+:3");
  }

  @Test
  void failedWriteGetsOnePlainLine() throws Exception {
    Path file = directory.resolve("compose.yaml");
    try (LabStore store = new LabStore(LabStore.Switch.CORRECT, 1)) {
      Files.writeString(
          file,
          "services: {leader: {ports: ['"
              + store.ports().get(0)
              + ":1']}, follower: {ports: ['"
              + store.ports().get(1)
              + ":1']}}");
      assertThat(run("--out=" + file)).as(printed).isEqualTo(ExitStatus.FAILED);
    }
    assertThat(printed)
        .contains("not a directory", "--out")
        .doesNotContain("Exception")
        .hasLineCount(1);
  }

  @Test
  void readsWhatComposeV2Prints() throws Exception {
    TargetDraft draft =
        draft(
            """
            name: lab
            services:
              follower:
                build: {context: /lab, dockerfile: Dockerfile}
                command: null
                networks: {default: null}
                ports: [{mode: ingress, target: 5000, protocol: tcp}]
              leader:
                build: {context: /lab, dockerfile: Dockerfile}
                environment: {MAX_DELAY_MS: "900", MIN_DELAY_MS: "5", WRITE_QUORUM: "3", UNSET: null}
                ports: [{mode: ingress, host_ip: 127.0.0.1, target: 5000, published: "80", protocol: tcp}]
            networks: {default: {name: lab_default}}
            """);
    assertThat(draft.targetText())
        .contains("leader = http://127.0.0.1:80\n", "followers = http://127.0.0.1:18", "5-900 ms")
        .doesNotContain("unverified", "guessed");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "MIN_DELAY: 0.0001, MAX_DELAY: 0.001|0.1-300 ms|true",
        "MIN_DELAY: 0, MAX_DELAY: 1000|0-1000 ms|true",
        "DELAY_MIN_SECONDS: 0.5, DELAY_MAX_SECONDS: 2|500-2000 ms|false",
        "FOLLOWER_DELAY_MAX_MS: 900, FOLLOWER_DELAY_MIN_MS: 5|5-900 ms|false",
        "MAX_RETRY_DELAY: 9, DELAY_RANGE_MS: '10,200'|10-200 ms|false",
        "DELAY_MS: '0.1..1'|0.1-300 ms|false",
        "MAX_DELAY: 0.001s|0-300 ms|false",
        "MAX_DELAY_MS: 500, MAX_LAG_MS: 90|0-500 ms|true",
        "MAX_DELAY_MS: soon|0-1000 ms|true"
      })
  void convertsTheDelayAndMarksAGuess(String variables, String delay, boolean marked)
      throws Exception {
    String text =
        draft(
                "services: {leader: {ports: ['1:1'], environment: {QUORUM: 1, "
                    + variables
                    + "}}, follower: {ports: ['2:1']}}")
            .targetText();
    assertThat(text).contains("delay = " + delay + "\n");
    assertThat(text.contains("unverified = delay")).isEqualTo(marked);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "services: [|compose.yaml:1: ",
        "services: {leader: {ports: ['99999:1']}}|port 99999 is impossible",
        "services: {leader: {environment: [PORT=700000]}, follower: {}}|port 700000 is impossible",
        "just text|has no services",
        "services: {a: {}, b: {}}|which service is the leader",
        "services: {leader: {build: .}, db: {image: x}}|found no follower",
        "services: {leader: {}, follower: {deploy: {replicas: 5}}}|a service of its own",
        "services: {leader: {}, '--follower; x': {}}|a name of letters",
        "services: {leader: {extends: leader}}|in a circle",
        "services: !!java.io.File x|correct the YAML"
      })
  void unusableFileGetsOneLine(String compose, String message) throws IOException {
    Files.writeString(directory.resolve("compose.yaml"), compose);
    assertRefused(message);
  }

  @Test
  void fileThatComposeRejectsGetsItsErrorAndVersionAndNoTargetFile() throws Exception {
    Files.writeString(directory.resolve("compose.yaml"), COMPOSE);
    installCompose("echo 'unknown key portz' >&2; exit 1");
    assertThat(run()).isEqualTo(ExitStatus.BAD_USAGE);
    assertThat(printed).contains("Compose 2.6.1 rejects the file", "unknown key portz");
    assertThat(directory.resolve(TargetDraft.TARGET)).doesNotExist();
  }

  @Test
  void missingComposeIsNamed() throws Exception {
    Files.writeString(directory.resolve("compose.yaml"), COMPOSE);
    Files.delete(programs.resolve("docker"));
    assertThat(run()).isEqualTo(ExitStatus.BAD_USAGE);
    assertThat(printed).contains("found no Docker Compose").hasLineCount(1);
  }

  @Tag("slow")
  @Test
  void routesAreMarkedUntilTheStoreRuns() throws Exception {
    Path target = directory.resolve(TargetDraft.TARGET);
    String compose;
    try (LabStore store = new LabStore(LabStore.Switch.CORRECT, 1)) {
      compose =
          COMPOSE
              .replace("8000", store.ports().get(0).toString())
              .replace("8002", store.ports().get(1).toString());
      Files.writeString(directory.resolve("compose.yaml"), compose);
      store.starting.set(3);
      assertThat(run()).as(printed).isZero();
      assertThat(target)
          .content()
          .contains(
              "write = POST /set {\"key\": \"{key}\", \"value\": \"{value}\"}\n",
              "read = GET /kv/{key}\n")
          .doesNotContain(TargetDraft.CHECK);
      store.unreadable = true;
      assertThat(run("--force")).isZero();
      assertThat(target).content().contains("CHECK: the store accepted POST /set");
    }
    assertThat(run()).isEqualTo(ExitStatus.BAD_USAGE);
    assertThat(printed).contains("add --force");
    assertThat(run("--force")).isZero();
    assertThat(target)
        .content()
        .contains("CHECK: enter the write route", "CHECK: enter the read route");
    assertThat(new TargetFile(target).topology().followers()).isEqualTo(2);
    assertThat(directory.resolve("compose.yaml")).hasContent(compose);
  }

  @Test
  void refusesWhatGrowsWithoutBound() throws IOException {
    Files.writeString(
        directory.resolve("compose.yaml"),
        IntStream.range(0, 300)
            .mapToObj(at -> "f" + at + ": {}")
            .collect(Collectors.joining(", ", "services: {", "}")));
    assertRefused("has 300 services");
    Files.writeString(directory.resolve(".env"), "A=x\n" + "A=$A$A\n".repeat(60));
    assertRefused("${A} expands");
  }

  @Test
  void usesTheFilesAndProfilesOfDotEnv() throws Exception {
    Files.writeString(
        directory.resolve(".env"), "COMPOSE_FILE=compose.yaml:more.yml\nCOMPOSE_PROFILES=on");
    Files.writeString(
        directory.resolve("more.yml"),
        "services: {follower1: {profiles: [on]}, follower2: {profiles: [off]}}");
    assertThat(draft("services: {leader: {}}").services()).containsExactly("leader", "follower1");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "command: run --quorum 2|- ${QUORATE_W:-2}|false",
        "entrypoint: run -quorum=2|- -quorum=${QUORATE_W:-2}|false",
        "command: sh -c 'run --quorum 2 --max-delay 1ms'|run --quorum ${QUORATE_W:-2} --max-delay 300ms|false",
        "command: run 2|WRITE_QUORUM: ${QUORATE_W:-2}|true"
      })
  void quorumReachesTheArgumentsOrIsMarked(String command, String override, boolean marked)
      throws Exception {
    TargetDraft draft =
        draft("services: {leader: {environment: [WRITE_QUORUM=2], " + command + "}, follower: {}}");
    assertThat(draft.overrideText()).contains(override);
    assertThat(draft.targetText().contains("unverified = quorum")).isEqualTo(marked);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "leader: &a {environment: [ROLE=leader]}, follower: *a|leader follower|false",
        "leader: {build: .}, follower: {build: .}, db-replica: {image: db}|leader follower|false",
        "leader: {environment: [PEERS=test-node]}, test-node: {}, tests: {}|leader test-node|false",
        "leader: {environment: [PEERS=follower1]}, follower1: {}, follower2: {}|leader follower1|true",
        "a: {environment: [ROLE=leader]}, primary: {}, follower: {}|a follower|true"
      })
  void rolesFollowFromAllSignsAndAConflictIsMarked(String services, String nodes, boolean marked)
      throws Exception {
    TargetDraft draft = draft("services: {" + services + "}");
    assertThat(String.join(" ", draft.services())).isEqualTo(nodes);
    assertThat(draft.targetText().contains("unverified = roles")).isEqualTo(marked);
  }

  @Test
  void ownTargetFileTakesPrecedenceButItsCommandsNeverRun() throws Exception {
    Files.writeString(
        directory.resolve("compose.yaml"),
        "services: {a: {ports: ['1:80']}, b: {ports: ['2:80'], environment: [NEED=1]}}");
    Path own =
        Files.write(
            directory.resolve(TargetDraft.TARGET),
            List.of(
                "leader = localhost:2",
                "followers = localhost:1",
                "delay = 0-70 ms",
                "write = PUT /x/{key} {value}",
                "read = GET /x/{key}",
                "quorum.command = NEED={w+1} ./restart"));
    TargetDraft draft =
        TargetDraft.ofCopy(
            ComposeProject.preview(directory, Map.of(), SourceCheck.NONE),
            List.of("compose"),
            new Corrections(own));
    draft.complete(null);
    assertThat(draft.services()).containsExactly("b", "a");
    assertThat(draft.overrideText()).contains("NEED: ${QUORATE_W:-1}");
    assertThat(draft.targetText())
        .contains("delay = 0-70 ms", "write = PUT /x/", "QUORATE_W={w+1} compose up")
        .doesNotContain("./restart", "localhost", "POST /set", "unverified");
  }

  @Tag("slow")
  @Test
  void runningStoreVerifiesTheUnitOfItsDelay() throws Exception {
    try (LabStore store = new LabStore(LabStore.Switch.WAITS_FOR_ALL, 100)) {
      String compose =
          COMPOSE
              .replace("8000:", store.ports().get(0) + ":")
              .replace(" 8002", " " + store.ports().get(1))
              .replace("_MS=", "=")
              .replace(":-500}", ":-60}");
      assertThat(draft(compose).targetText()).contains("unverified = delay");
      assertThat(run()).isZero();
      assertThat(directory.resolve(TargetDraft.TARGET))
          .content()
          .contains("delay = 5-60 ms")
          .doesNotContain("unverified");
    }
  }
}
