package io.quorate.loadgen;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.checker.compose.ComposeProject;
import io.quorate.checker.compose.TargetDraft;
import io.quorate.checker.external.TargetFile;
import io.quorate.command.CommandException;
import io.quorate.command.ExitStatus;
import io.quorate.loadgen.client.StopSignal;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code quorate target} on a machine without Docker. Only ports of the test's own are probed. */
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

  private final Path directory;
  private String printed = "";

  ComposeTargetTest(@TempDir Path directory) {
    this.directory = directory;
  }

  private TargetDraft draft(String compose) throws IOException, CommandException {
    Files.writeString(directory.resolve("compose.yaml"), compose);
    return draft();
  }

  private TargetDraft draft() throws CommandException, IOException {
    TargetDraft draft =
        TargetDraft.inPlace(new ComposeProject(directory, null, Map.of()), directory, "");
    draft.complete(null);
    return draft;
  }

  private int run(String... flags) {
    List<String> arguments = new ArrayList<>(List.of("target", directory.toString()));
    arguments.addAll(List.of(flags));
    var out = new ByteArrayOutputStream();
    int status = Commands.run(arguments, Map.of(), out, out, new StopSignal(), List.of());
    printed = out.toString(StandardCharsets.UTF_8);
    return status;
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
    assertThat(run()).isEqualTo(ExitStatus.BAD_USAGE);
    assertThat(printed).contains(message).hasLineCount(1);
    assertThat(directory.resolve(TargetDraft.TARGET)).doesNotExist();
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
}
