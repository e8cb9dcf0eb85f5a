package io.quorate.loadgen.grader.compose;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.loadgen.grader.external.Corrections;
import io.quorate.loadgen.grader.external.TargetFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Each line that a report or the manual tells a teacher to write takes effect on its own. */
final class CorrectionsTest {
  /** The roles, the delay's unit and the quorum are all in doubt. */
  private static final String COMPOSE =
      """
      services:
        leader:
          command: run --need 2 ${COPIES:-2}
          ports: ['1:80', '2:81']
          environment: {PEERS: follower1, MAX_DELAY: 5, WAIT: '${N:-2}'}
        follower1: {}
        follower_2: {}
      """;

  private final Path directory;

  CorrectionsTest(@TempDir Path directory) {
    this.directory = directory;
  }

  private TargetDraft draft(String lines) throws Exception {
    Files.writeString(directory.resolve("compose.yml"), COMPOSE);
    Path own = Files.writeString(directory.resolve(TargetDraft.TARGET), lines);
    var project = ComposeProject.preview(directory, Map.of(), SourceCheck.NONE);
    TargetDraft draft = TargetDraft.ofCopy(project, List.of("compose"), new Corrections(own));
    draft.complete(null);
    assertThat(
            new TargetFile(Files.writeString(directory.resolve("derived"), draft.targetText()))
                .setup())
        .isNotEmpty();
    assertThat(own).hasContent(lines);
    return draft;
  }

  @Test
  void leaderRestartsAloneUnlessAFollowerHasTheQuorumToo() throws Exception {
    assertThat(String.join(" ", draft("quorum.command = N={w+1} up").leaderCommand()))
        .isEqualTo("QUORATE_W={w+1} compose up -d --force-recreate --timeout 0 --no-deps leader");
    Files.writeString(
        directory.resolve("compose.override.yml"),
        "services: {follower1: {environment: {WRITE_QUORUM: 2}}}");
    assertThat(draft("quorum.command = N={w+1} up").leaderCommand()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "followers = 3",
        "delay = 0-70 ms",
        "write = PUT /x/{key} {value}",
        "write.success = ok",
        "read = GET /x",
        "read.value = a.b",
        "follower.read = GET /get/{key}",
        "follower.read.value = a.b",
        "quorum.request = POST /q {w}",
        "header = X-Key: 1",
        "startup = 9m",
        "settle = 1m",
        "outage = 2m",
        "note = Late.",
        "unverified = routes"
      })
  void lineIsAdopted(String line) throws Exception {
    assertThat(draft(line).targetText().lines()).contains(line);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "quorum.command = ELSEWHERE={w} docker compose up|ELSEWHERE: ${QUORATE_W:-1}|quorum",
        "quorum.command = N={w}|WAIT: ${QUORATE_W:-2}|quorum",
        "quorum.command = COPIES={w+1}|- ${QUORATE_W:-1}|quorum",
        "quorum.server = run --need {w}|- ${QUORATE_W:-2}|quorum",
        "delay = 0-5 ms|MAX_DELAY: '300'|delay",
        "followers = http://follower1:90, http://follower_2:91|follower_2:|roles"
      })
  void lineReachesTheContainersAndSettlesOnlyItsGuess(String line, String override, String guess)
      throws Exception {
    TargetDraft draft = draft(line);
    assertThat(draft.overrideText()).contains(override);
    assertThat(draft.targetText().lines().filter(each -> each.startsWith("unverified")))
        .hasSize(2)
        .doesNotContain("unverified = " + guess);
  }

  @ParameterizedTest
  @ValueSource(strings = {"localhost:2", "leader:81"})
  void urlSelectsThePortAndThePath(String address) throws Exception {
    TargetDraft draft = draft("leader = http://" + address + "/api");
    assertThat(draft.overrideText()).contains(draft.urls().get(0).authority() + ":81\n");
    assertThat(draft.urls().get(0).path()).isEqualTo("/api");
  }

  @Test
  void copyOfTheDerivedFileSettlesTheGuessesWhoseLinesAreGone() throws Exception {
    String derived = draft("").targetText();
    assertThat(draft(derived).targetText())
        .contains("unverified = roles", "unverified = quorum", "unverified = delay");
    assertThat(draft(derived.replaceAll("unverified = .*", "")).targetText())
        .doesNotContain("unverified", "ignored");
    assertThat(draft(derived.replace("_W={w}", "_W={w+1}")).targetText()).contains("_W={w+1}");
  }

  @Test
  void neitherCommandsNorAddressesAreAdopted() throws Exception {
    String lines =
        "leader = foreign:7\nfollowers = foreign:8\nquorum.server = foreign {w}\nfollower.stop = foreign\nfollower.start = foreign";
    assertThat(draft(lines).targetText()).contains("matches no service").doesNotContain("foreign");
  }

  @Test
  void badLineIsNamedInTheFileThatHasIt() {
    assertThatThrownBy(() -> draft("\nsettle = long"))
        .hasMessageStartingWith(directory.resolve(TargetDraft.TARGET) + ":2");
  }
}
