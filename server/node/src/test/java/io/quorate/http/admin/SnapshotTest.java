package io.quorate.http.admin;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.netty.buffer.ByteBuf;
import io.quorate.http.HttpChannelInitializer;
import io.quorate.http.ReceivedResponse;
import io.quorate.http.TestFollower;
import io.quorate.http.TestLeader;
import io.quorate.http.TestSnapshot;
import io.quorate.http.Wire;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A snapshot that is streamed while it is produced. */
final class SnapshotTest {
  private static final String OWN_SNAPSHOT = "/v1/snapshot?leader=false";

  private static final String GET = Wire.request("GET", OWN_SNAPSHOT, "");

  private final TestFollower follower = new TestFollower();
  private final Wire wire = new Wire(follower);
  private TestSnapshot snapshot = use(new TestSnapshot());

  private TestSnapshot use(TestSnapshot next) {
    snapshot = next;
    follower.node.snapshot = next;
    return next;
  }

  @AfterEach
  void streamContractIsKept() {
    assertThat(snapshot.violation()).isEmpty();
    wire.channel.releaseOutbound();
  }

  @Test
  void bodyConsistsOfAllParts() {
    snapshot.part("ab").part("").part("c".repeat(100_000)).part("d");
    ReceivedResponse response = wire.call("GET", OWN_SNAPSHOT);
    assertThat(response.status()).isEqualTo(200);
    assertThat(response.header("Content-Type")).isEqualTo("application/octet-stream");
    assertThat(response.header("Transfer-Encoding")).isEqualTo("chunked");
    assertThat(response.header("Content-Length")).isEmpty();
    assertThat(response.text()).isEqualTo("ab" + "c".repeat(100_000) + "d");
    assertThat(snapshot.closed).hasValue(1);
    assertThat(wire.isOpen()).isTrue();
  }

  @Test
  void snapshotTakenWithoutALeaderIsMarkedEvenIfOneHasAppearedSince() {
    assertThat(wire.call("GET", OWN_SNAPSHOT).header("Snapshot-May-Be-Behind")).isEmpty();
    use(new TestSnapshot()).mayBeBehind = true;

    assertThat(wire.call("GET", OWN_SNAPSHOT).header("Snapshot-May-Be-Behind")).isEqualTo("true");
  }

  @Test
  void leaderThatDiffersSendsNoSnapshot() {
    TestLeader differing = new TestLeader(1);
    differing.fenced = true;
    ReceivedResponse refused = new Wire(differing).call("GET", OWN_SNAPSHOT);
    assertThat(refused.status()).isEqualTo(503);
    assertThat(refused.text()).contains("data differs");
  }

  @Test
  void laterResponsesFollowTheSnapshot() {
    snapshot.part("a");
    CompletableFuture<ByteBuf> later = snapshot.later();
    wire.send(
        Wire.request("GET", "/livez", "")
            + GET
            + Wire.request("GET", "/v1/kv/k?consistency=local", ""));
    String begun = new String(wire.received(), ISO_8859_1);
    assertThat(begun).endsWith("\r\n1\r\na\r\n");
    wire.send(Wire.request("GET", "/v1/status", ""));
    assertThat(wire.received()).isEmpty();
    later.complete(TestSnapshot.bytes("b"));
    List<ReceivedResponse> responses =
        ReceivedResponse.parse(
            (begun + new String(wire.received(), ISO_8859_1)).getBytes(ISO_8859_1), false);
    assertThat(responses).hasSize(4);
    assertThat(responses.get(1).text()).isEqualTo("ab");
    assertThat(responses.get(2).text()).isEqualTo("v");
    assertThat(responses.get(3).text()).startsWith("{\"id\":\"f0\"");
    use(new TestSnapshot()).part("again");
    assertThat(wire.call("GET", OWN_SNAPSHOT).text()).isEqualTo("again");
  }

  @Test
  void headHasTheSameFieldsAndCreatesNoSnapshot() {
    ReceivedResponse head = wire.call("HEAD", OWN_SNAPSHOT);
    assertThat(head.status()).isEqualTo(200);
    assertThat(head.header("Content-Type")).isEqualTo("application/octet-stream");
    assertThat(head.header("Transfer-Encoding")).isEqualTo("chunked");
    assertThat(snapshot.requestedParts).hasValue(0);
    assertThat(wire.call("GET", "/livez").status()).isEqualTo(200);
  }

  @Test
  void failureClosesTheConnectionWithoutTheLastChunk() {
    snapshot.part("a");
    CompletableFuture<ByteBuf> later = snapshot.later();
    wire.send(GET + Wire.request("GET", "/livez", ""));
    later.completeExceptionally(new IllegalStateException("planted"));
    byte[] received = wire.received();
    assertThat(new String(received, ISO_8859_1)).endsWith("\r\n1\r\na\r\n");
    assertThatThrownBy(() -> ReceivedResponse.parse(received, false))
        .hasMessageContaining("is truncated");
    assertThat(wire.isOpen()).isFalse();
    assertThat(snapshot.closed).hasValue(1);
  }

  @Test
  void connectionClosesAfterTheSnapshotIfRequested() {
    snapshot.part("a");
    CompletableFuture<ByteBuf> later = snapshot.later();
    wire.send(Wire.request("GET", OWN_SNAPSHOT, "", "Connection: close"));
    assertThat(wire.isOpen()).isTrue();
    later.complete(TestSnapshot.bytes("b"));
    ReceivedResponse response = wire.response();
    assertThat(response.header("Connection")).isEqualTo("close");
    assertThat(response.text()).isEqualTo("ab");
    assertThat(wire.isOpen()).isFalse();
  }

  @Test
  void stoppingNodeSendsTheSnapshotToItsEnd() {
    CompletableFuture<ByteBuf> later = snapshot.later();
    wire.send(GET);
    HttpChannelInitializer.stop(wire.channel);
    assertThat(wire.isOpen()).isTrue();
    later.complete(TestSnapshot.bytes("b"));
    assertThat(wire.response().text()).isEqualTo("b");
    assertThat(wire.isOpen()).isFalse();
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void disconnectedClientFreesItsSlot(boolean whileAPartIsPending) {
    TestSnapshot abandoned = snapshot.part("a");
    CompletableFuture<ByteBuf> later = abandoned.later();
    if (!whileAPartIsPending) {
      wire.channel.unsafe().outboundBuffer().setUserDefinedWritability(1, false);
    }
    wire.send(GET);
    wire.channel.close().syncUninterruptibly();
    ByteBuf part = TestSnapshot.bytes("b");
    if (whileAPartIsPending) {
      assertThat(abandoned.closed).hasValue(0);
      later.complete(part);
      wire.runTasks();
      assertThat(part.refCnt()).isZero();
    }
    assertThat(abandoned.closed).hasValue(1);
    for (int i = 0; i < 3; i++) {
      use(new TestSnapshot()).part("c");
      assertThat(wire.another().call("GET", OWN_SNAPSHOT).text()).isEqualTo("c");
    }
  }

  @Test
  void nextPartIsCreatedOnlyWhenTheClientReadsOn() {
    snapshot.part("a").part("b").part("c");
    wire.channel.unsafe().outboundBuffer().setUserDefinedWritability(1, false);
    wire.send(GET);
    wire.runTasks();
    assertThat(snapshot.requestedParts).hasValue(0);
    wire.channel.unsafe().outboundBuffer().setUserDefinedWritability(1, true);
    wire.runTasks();
    assertThat(wire.response().text()).isEqualTo("abc");
  }

  @Test
  void thirdConcurrentSnapshotIsRefused() {
    CompletableFuture<ByteBuf> first = snapshot.later();
    Wire one = wire.another().send(GET);
    use(new TestSnapshot()).later();
    wire.another().send(GET);
    ReceivedResponse refused = wire.call("GET", OWN_SNAPSHOT);
    refused.assertUnavailable();
    assertThat(refused.text()).contains("2 snapshots are being sent");
    assertThat(wire.call("HEAD", OWN_SNAPSHOT).status()).isEqualTo(200);
    first.complete(TestSnapshot.bytes("a"));
    assertThat(one.response().text()).isEqualTo("a");
    use(new TestSnapshot()).part("b");
    assertThat(wire.call("GET", OWN_SNAPSHOT).text()).isEqualTo("b");
  }

  @Test
  void snapshotQueuedForADisconnectedClientFreesItsSlot() {
    disconnectTwoWaitingClients();
    for (int i = 0; i < 2; i++) {
      use(new TestSnapshot()).part("c");
      assertThat(wire.another().call("GET", OWN_SNAPSHOT).text()).isEqualTo("c");
    }
  }

  /**
   * Makes two snapshots wait behind a response that never completes, and disconnects their clients.
   */
  private void disconnectTwoWaitingClients() {
    for (int i = 0; i < 2; i++) {
      TestSnapshot waiting = use(new TestSnapshot()).part("never sent");
      Wire gone = wire.another();
      gone.send(Wire.request("POST", "/v1/promote", "") + GET);
      assertThat(gone.received()).isEmpty();
      gone.channel.close().syncUninterruptibly();
      assertThat(waiting.closed).hasValue(1);
      assertThat(waiting.violation()).isEmpty();
    }
  }

  @Test
  void slowPartDoesNotMakeTheConnectionIdle() {
    CompletableFuture<ByteBuf> later = snapshot.later();
    wire.send(GET);
    passMinutes(10);
    assertThat(wire.isOpen()).isTrue();
    later.complete(TestSnapshot.bytes("a"));
    assertThat(wire.response().text()).isEqualTo("a");
  }

  @Test
  void stalledClientLosesItsSlot() {
    snapshot.part("a").part("b");
    wire.channel.unsafe().outboundBuffer().setUserDefinedWritability(1, false);
    wire.send(GET);
    passMinutes(2);
    assertThat(wire.isOpen()).isFalse();
    assertThat(snapshot.closed).hasValue(1);
  }

  private void passMinutes(int minutes) {
    wire.channel.freezeTime();
    for (int i = 0; i < 60 * minutes; i++) {
      wire.channel.advanceTimeBy(1, TimeUnit.SECONDS);
      wire.channel.runScheduledPendingTasks();
    }
    wire.channel.unfreezeTime();
  }

  @Test
  void followerThatHasNotCaughtUpRefusesAndNamesTheLeader() {
    follower.caughtUp = false;
    ReceivedResponse refused = wire.call("GET", OWN_SNAPSHOT);
    refused.assertUnavailable();
    assertThat(refused.text()).contains("send the request to the leader at http://leader:8080");
    assertThat(snapshot.requestedParts).hasValue(0);
  }

  @Test
  void leaderThatDoesNotServeRefusesASnapshot() {
    TestLeader stopped = new TestLeader(1);
    stopped.stopLeading();
    for (String method : List.of("GET", "HEAD")) {
      ReceivedResponse refused = new Wire(stopped).call(method, OWN_SNAPSHOT);
      refused.assertUnavailable();
    }
    assertThat(new Wire(stopped).call("GET", OWN_SNAPSHOT).text())
        .contains("cannot serve now: " + stopped.servingState().describe());
  }

  @Test
  void snapshotWaitsForAStateAtOneVersion() {
    snapshot.part("a").beginning = new CompletableFuture<>();
    wire.send(GET);
    assertThat(wire.received()).isEmpty();
    assertThat(snapshot.requestedParts).hasValue(0);
    snapshot.beginning.complete(true);
    assertThat(wire.response().text()).isEqualTo("a");
  }

  @Test
  void followerWithoutAStateAtOneVersionRefusesAndNamesTheLeader() {
    for (int i = 0; i < 3; i++) {
      use(new TestSnapshot()).beginning = CompletableFuture.completedFuture(false);
      ReceivedResponse refused = wire.call("GET", OWN_SNAPSHOT);
      refused.assertUnavailable();
      assertThat(refused.text())
          .contains("for 5 s this node never had exactly the data of one version")
          .contains("send the request to the leader at http://leader:8080");
      assertThat(snapshot.closed).hasValue(1);
      assertThat(snapshot.requestedParts).hasValue(0);
    }
  }

  @Test
  void snapshotThatFailsToBeginFreesItsSlot() {
    for (int i = 0; i < 3; i++) {
      use(new TestSnapshot()).beginning =
          CompletableFuture.failedFuture(new IllegalStateException("planted"));
      assertThat(wire.another().call("GET", OWN_SNAPSHOT).status()).isEqualTo(500);
      assertThat(snapshot.closed).hasValue(1);
    }
  }

  @Test
  void clientThatDisconnectsBeforeTheSnapshotBeginsFreesItsSlot() {
    for (int i = 0; i < 3; i++) {
      use(new TestSnapshot()).beginning = new CompletableFuture<>();
      Wire gone = wire.another().send(GET);
      gone.channel.close().syncUninterruptibly();
      snapshot.beginning.complete(true);
      gone.runTasks();
      assertThat(snapshot.closed).hasValue(1);
      assertThat(snapshot.violation()).isEmpty();
    }
  }

  @Test
  void http10ClientGetsABodyThatEndsWithTheConnection() {
    snapshot.part("ab").part("").part("c".repeat(100_000));
    wire.send("GET /v1/snapshot?leader=false HTTP/1.0\r\nConnection: keep-alive\r\n\r\n");
    assertThat(new String(wire.received(), ISO_8859_1))
        .startsWith("HTTP/1.1 200 OK\r\n")
        .contains("connection: close\r\n")
        .doesNotContain("transfer-encoding", "content-length")
        .endsWith("\r\n\r\nab" + "c".repeat(100_000));
    assertThat(wire.isOpen()).isFalse();
    assertThat(snapshot.closed).hasValue(1);
  }

  @Test
  void leaderSendsItsOwnSnapshot() {
    ReceivedResponse response = new Wire(new TestLeader(1)).call("GET", OWN_SNAPSHOT);
    assertThat(response.status()).isEqualTo(200);
    assertThat(response.body()).isEmpty();
  }
}
