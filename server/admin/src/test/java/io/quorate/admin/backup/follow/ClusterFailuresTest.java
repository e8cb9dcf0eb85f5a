package io.quorate.admin.backup.follow;

import static io.quorate.admin.backup.follow.ScriptedNode.PROBLEM;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.admin.backup.cluster.ClusterException;
import io.quorate.admin.backup.folder.BaseFile;
import io.quorate.admin.backup.folder.Catalog;
import io.quorate.client.http.NodeUrl;
import io.quorate.client.http.Response;
import io.quorate.command.CommandException;
import io.quorate.command.LoopbackPort;
import java.io.EOFException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import javax.net.ssl.SSLHandshakeException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The backup waits for the failures of a cluster that can pass, and exits for the others. */
final class ClusterFailuresTest {

  private static final int ALWAYS = Integer.MAX_VALUE;
  private static final long LIMIT_NANOS = RejectionTimer.LIMIT.toNanos();

  @TempDir Path path;
  private ScriptedNode node;

  @BeforeEach
  void start() throws IOException {
    node = new ScriptedNode();
    node.put("first");
  }

  @AfterEach
  void stop() {
    node.close();
  }

  @ParameterizedTest
  @CsvSource({
    "410, " + PROBLEM + ", 1",
    "410, " + PROBLEM + ", 5",
    "401, " + PROBLEM + ", 3",
    "503, " + PROBLEM + ", 3",
    "404, text/html, 3"
  })
  void failureThatPassesLeavesNoGap(int status, String type, int times) throws Exception {
    try (var backup = new RunningBackup(path, node.url())) {
      backup.awaitRestorable("first");
      node.fail("/v1/watch", status, type, times);
      RunningBackup.eventually(
          () -> assertThat(backup.printed()).containsSubsequence("recording", "recording"));
      node.put("second");
      backup.awaitRestorable("second");
    }
    assertThat(Catalog.read(path).runs()).hasSize(1);
  }

  @Test
  void writesThatNoNodeHasAreAGap() throws Exception {
    try (var backup = new RunningBackup(path, node.url())) {
      backup.awaitRestorable("first");
    }
    node.put("missed");
    node.dropHistory();
    try (var backup = new RunningBackup(path, node.url())) {
      backup.awaitPrinted("recorded a gap after 1.1");
      backup.awaitRestorable("missed");
    }
  }

  @Test
  void tokenWithoutTheRoleEndsTheStart() {
    node.fail("/v1/snapshot", 403, PROBLEM, ALWAYS);
    try (var backup = new RunningBackup(path, node.url())) {
      assertThat(backup.awaitExit()).contains("permission denied");
    }
  }

  @Test
  @Tag("slow")
  void revokedTokenEndsTheBackupAlthoughAnotherNodeIsDown() throws Exception {
    try (LoopbackPort down = LoopbackPort.reserve();
        var backup = new RunningBackup(path, node.url(), new NodeUrl("127.0.0.1", down.number()))) {
      backup.awaitRestorable("first");
      node.fail("/v1/status", 401, PROBLEM, ALWAYS);
      assertThat(backup.awaitExit()).contains("give a valid token");
    }
  }

  @Test
  @Tag("soak")
  void refusedBaseEndsTheBackupAlthoughItsWatchWorks() throws Exception {
    try (var backup = new RunningBackup(path, node.url())) {
      backup.awaitRestorable("first");
      node.fail("/v1/snapshot", 403, PROBLEM, ALWAYS);
      Files.delete(Catalog.read(path).bases().get(0).path());
      assertThat(backup.awaitExit()).contains("permission denied");
    }
  }

  @Test
  void leaderWithOtherMembersGetsABase() throws Exception {
    List<String> members = List.of("http://node-1", "http://node-2");
    try (var backup = new RunningBackup(path, node.url())) {
      backup.awaitRestorable("first");
      node.restartWith(members);
      RunningBackup.eventually(() -> assertThat(Catalog.read(path).bases()).hasSize(2));
    }
    assertThat(BaseFile.headOf(Catalog.read(path).bases().get(1).path()).members())
        .isEqualTo(members);
  }

  @ParameterizedTest
  @CsvSource({
    "401, " + PROBLEM + ", false",
    "403, " + PROBLEM + ", false",
    "404, " + PROBLEM + ", false",
    "426, " + PROBLEM + ", false",
    "429, " + PROBLEM + ", true",
    "503, " + PROBLEM + ", true",
    "200, text/html, false",
    "302, text/html, false",
    "403, text/html, false",
    "429, text/html, true",
    "502, text/html, true"
  })
  void onlyResponsesOfABusyOrAbsentNodeAreTransient(int status, String type, boolean passes) {
    assertThat(response(status, type).isTransient()).isEqualTo(passes);
  }

  @Test
  void refusedHandshakeDoesNotPassButAnInterruptedOneDoes() {
    var refused = new SSLHandshakeException("Received fatal alert: bad_certificate");
    var interrupted = new SSLHandshakeException("Remote host terminated the handshake");
    interrupted.initCause(new EOFException());
    assertThat(ClusterException.of(node.url(), refused).isTransient()).isFalse();
    assertThat(ClusterException.of(node.url(), interrupted).isTransient()).isTrue();
  }

  @Test
  void rejectionsAddUpAcrossOtherFailures() throws CommandException {
    var timer = new RejectionTimer();
    timer.onFailure(response(401, PROBLEM), 0);
    timer.onFailure(response(502, "text/html"), LIMIT_NANOS / 2);
    assertThatThrownBy(() -> timer.onFailure(response(401, PROBLEM), LIMIT_NANOS))
        .hasMessageContaining("give a valid token");
  }

  @Test
  void earlierRejectionIsForgottenAfterASuccessOrALongOutage() throws CommandException {
    var timer = new RejectionTimer();
    ClusterException rejection = response(401, PROBLEM);
    timer.onFailure(rejection, 0);
    timer.onSuccess();
    assertThatCode(() -> timer.onFailure(rejection, LIMIT_NANOS)).doesNotThrowAnyException();
    timer.onFailure(response(503, PROBLEM), 3 * LIMIT_NANOS);
    assertThatCode(() -> timer.onFailure(rejection, 4 * LIMIT_NANOS)).doesNotThrowAnyException();
  }

  private ClusterException response(int status, String type) {
    return ClusterException.of(
        node.url(), new Response(status, Map.of("content-type", type), new byte[0]));
  }
}
