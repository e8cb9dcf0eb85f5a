package io.quorate.cli.inspect;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.command.ExitStatus;
import io.quorate.command.LoopbackPort;
import java.io.IOException;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ReportClientTest {
  private static final String NO_EVENTS = "{'truncated':false,'events':[],'nodes':[]}";
  private static final String NO_FOLDERS =
      "'direct_keys':0,'direct_bytes':0,'direct_store_bytes':0,'folders':[],'omitted_folders':0,'largest':[]";

  @AutoClose private final ScriptedNode leader = new ScriptedNode("leader");
  @AutoClose private final ScriptedNode follower = new ScriptedNode("follower");

  @ParameterizedTest
  @CsvSource({
    "du, 403, 1, permission denied: the cause",
    "holder k, 401, 1, the cause; give a valid token",
    "events, 400, 2, the cause"
  })
  void refusalGetsOneLineAndNoRetry(String command, int status, int exit, String message) {
    leader.refuse(status, "the cause");
    Run run = Run.of(leader.url(), command);
    assertThat(run.status()).isEqualTo(exit);
    assertThat(run.err()).hasLineCount(1).contains(message);
    assertThat(run.out()).isEmpty();
    assertThat(leader.requests()).hasSize(1);
  }

  @Test
  void oneRunningNodeIsEnoughEvenWithoutALeader() throws IOException {
    follower.respond(NO_EVENTS);
    try (LoopbackPort unused = LoopbackPort.reserve()) {
      String down = "http://127.0.0.1:" + unused.number();
      assertThat(Run.of(down, "events").err()).contains(down + " does not respond");
      assertThat(Run.of(down + "," + follower.url(), "events").status()).isZero();
    }
  }

  @Test
  void busyNodeIsRetried() {
    leader.refuse(503, "busy");
    leader.respond(NO_EVENTS);
    assertThat(Run.of(leader.url(), "events").status()).isZero();
  }

  @Test
  void scanContinuesOnAnotherNode() {
    leader.respond(
        "{'keys':2,'bytes':20,'store_bytes':20,'remaining_keys':1,'next':'b'," + NO_FOLDERS + "}");
    leader.refuse(503, "stopping");
    follower.respond("{'keys':1,'bytes':10,'store_bytes':10,'next':null," + NO_FOLDERS + "}");
    assertThat(Run.of(leader.url() + "," + follower.url(), "du").rows()).contains("30 B in 3 keys");
    assertThat(follower.requests()).singleElement().asString().endsWith("&after=b");
  }

  @ParameterizedTest
  @CsvSource({
    "du, folders",
    "top --once --interval 1ms, window_ms",
    "holder k, held",
    "events, events"
  })
  void missingFieldIsAnErrorAndNotAZero(String command, String onlyField) {
    leader.respond("{'" + onlyField + "':[]}");
    Run run = Run.of(leader.url(), command);
    assertThat(run.status()).isEqualTo(ExitStatus.FAILED);
    assertThat(run.err()).hasLineCount(1).contains("the report is malformed");
    assertThat(run.out()).isEmpty();
  }

  @Test
  void pageOfAProxyIsNotAnEmptyReport() {
    leader.respond("<h1>Sign in</h1>");
    Run run = Run.of(leader.url(), "du");
    assertThat(run.status()).isEqualTo(ExitStatus.FAILED);
    assertThat(run.err()).contains("Sign in", "check the URL and any proxy");
  }
}
