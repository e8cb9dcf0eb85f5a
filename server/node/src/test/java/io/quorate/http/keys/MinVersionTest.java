package io.quorate.http.keys;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.view.VersionWaitOutcome;
import io.quorate.http.ReceivedResponse;
import io.quorate.http.TestFollower;
import io.quorate.http.TestLeader;
import io.quorate.http.Wire;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Reads that wait for a version. */
final class MinVersionTest {

  private final TestLeader leader = new TestLeader(5);
  private final Wire wire = new Wire(leader);
  private final TestFollower follower = new TestFollower();
  private final Wire toFollower = new Wire(follower);

  @Test
  void leaderRespondsOnceTheWriteIsConfirmed() {
    leader.holding();
    wire.another().send(Wire.request("PUT", "/v1/kv/a?w=2", "older"));
    wire.another().send(Wire.request("PUT", "/v1/kv/k?w=1", "v"));
    wire.send("GET /v1/kv/k?min_version=1.2 HTTP/1.1\r\nHost: a\r\n\r\n");
    assertThat(wire.received()).isEmpty();
    leader.deliver(3, 2);
    assertThat(wire.response().text()).as("though an older one is not confirmed").isEqualTo("v");
  }

  @Test
  void leaderRespondsAtOnceForConfirmedOrEarlierVersions() {
    wire.put("/v1/kv/k", "v");
    assertThat(wire.call("GET", "/v1/kv/k?min_version=1.1").text()).isEqualTo("v");
    assertThat(wire.call("GET", "/v1/kv/k?min_version=0.99").text()).isEqualTo("v");
    assertThat(wire.call("HEAD", "/v1/kv/k?min_version=1.1").status()).isEqualTo(200);
  }

  @Test
  void versionNotReachedInTimeIs504() {
    wire.send("GET /v1/kv/k?min_version=1.1&timeout=250ms HTTP/1.1\r\nHost: a\r\n\r\n");
    leader.passTime(249_000_000);
    assertThat(wire.received()).isEmpty();
    leader.passTime(2_000_000);
    ReceivedResponse late = wire.response();
    assertThat(late.status()).isEqualTo(504);
    assertThat(late.text()).contains("min_version=1.1").doesNotContain("outcome");
  }

  @Test
  void followerRespondsOnceItHasTheVersion() {
    CompletableFuture<VersionWaitOutcome> reached = new CompletableFuture<>();
    follower.node.reached = reached;
    toFollower.send("GET /v1/kv/k?min_version=3.7&timeout=2s HTTP/1.1\r\nHost: a\r\n\r\n");
    assertThat(follower.node.awaited).containsExactly("3.7 2000000000");
    assertThat(toFollower.received()).isEmpty();
    reached.complete(VersionWaitOutcome.REACHED);
    assertThat(toFollower.response().text()).isEqualTo("v");
  }

  @Test
  void followerRefusesUntilItHasCaughtUpEvenIfItHasTheVersion() {
    follower.node.reached = CompletableFuture.completedFuture(VersionWaitOutcome.REACHED);
    follower.caughtUp = false;
    assertThat(toFollower.call("GET", "/v1/kv/k?min_version=1.1").status()).isEqualTo(503);
  }

  @Test
  void followerRefusesWhenTooManyReadsWait() {
    follower.node.reached = CompletableFuture.completedFuture(VersionWaitOutcome.TOO_MANY_WAITERS);
    ReceivedResponse refused = toFollower.call("GET", "/v1/kv/k?min_version=1.1");
    refused.assertUnavailable();
  }

  @Test
  void confirmedReadIsRedirectedWithItsVersion() {
    ReceivedResponse sent =
        toFollower.call("GET", "/v1/kv/k?consistency=confirmed&min_version=1.1");
    assertThat(sent.status()).isEqualTo(307);
    assertThat(sent.header("Location")).endsWith("?consistency=confirmed&min_version=1.1");
    assertThat(follower.node.awaited).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "7",
        "1.",
        ".1",
        "-1.1",
        "1.1.1",
        "a.b",
        "99999999999999999999.1",
        "01.1",
        "1.01",
        "00.0"
      })
  void malformedRevisionIsRefused(String text) {
    for (Wire each : new Wire[] {wire, toFollower}) {
      ReceivedResponse refused = each.call("GET", "/v1/kv/k?min_version=" + text);
      assertThat(refused.status()).isEqualTo(400);
      assertThat(refused.text()).contains("min_version=" + text + ": min_version takes a revision");
    }
  }

  @Test
  void readOfADisconnectedClientIsCancelled() {
    CompletableFuture<VersionWaitOutcome> reached = new CompletableFuture<>();
    follower.node.reached = reached;
    toFollower.send("GET /v1/kv/k?min_version=3.7 HTTP/1.1\r\nHost: a\r\n\r\n");
    toFollower.channel.close();
    toFollower.channel.runPendingTasks();
    assertThat(reached).isCancelled();
  }
}
