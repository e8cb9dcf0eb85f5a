package io.quorate.http.exchange;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.data.Refusal;
import io.quorate.http.HttpServer;
import io.quorate.http.ReceivedResponse;
import io.quorate.http.TestFollower;
import io.quorate.http.TestLeader;
import io.quorate.http.Wire;
import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Each request is counted once, by its kind and its outcome. */
final class ResponseCountsTest {

  private final TestLeader leader = new TestLeader(3);
  private final Routes routes = HttpServer.routes(leader, HttpOptions.DEFAULT);
  private final Wire wire = new Wire(routes, HttpOptions.DEFAULT);

  private static Map<RequestOutcome, Long> counted(Routes routes, RequestKind kind) {
    Map<RequestOutcome, Long> counted = new EnumMap<>(RequestOutcome.class);
    for (RequestOutcome outcome : RequestOutcome.values()) {
      long count = routes.counts().responses(kind, outcome);
      if (count > 0) {
        counted.put(outcome, count);
      }
    }
    return counted;
  }

  private Map<RequestOutcome, Long> counted(RequestKind kind) {
    return counted(routes, kind);
  }

  @ParameterizedTest
  @CsvSource({
    "NOT_LEADING, NOT_LEADING",
    "IMPOSSIBLE_QUORUM, UNAVAILABLE",
    "TOO_FEW_CONNECTED, TOO_FEW_CONNECTED",
    "TOO_MANY_WAITING, TOO_MANY_WAITING",
    "TOO_MANY_RECEIPTS, TOO_MANY_WAITING",
    "OTHER_PAYLOAD, BAD_REQUEST",
    "STORE_FULL, STORE_FULL",
    "DISK_FULL, DISK_FULL",
    "MOVED, NOT_LEADING",
    "CONDITION_UNMET, CONDITION_UNMET",
    "CONDITION_UNCERTAIN, CONDITION_UNCERTAIN"
  })
  void refusalsOfTheLeaderKeepTheirReason(Refusal.Kind kind, RequestOutcome outcome) {
    leader.refusal = new Refusal(kind, "no");
    wire.callWithBody("PUT", "/v1/kv/k", "v");
    assertThat(counted(RequestKind.WRITE)).isEqualTo(Map.of(outcome, 1L));
    assertThat(outcome.isRefusal()).isTrue();
  }

  @Test
  void writeForAnotherLeaderCountsAsRedirected() {
    leader.refusal = new Refusal(Refusal.Kind.MOVED, "gone", "http://n1:8080", null, 0, 0);
    wire.callWithBody("PUT", "/v1/kv/k", "v");
    assertThat(counted(RequestKind.WRITE)).isEqualTo(Map.of(RequestOutcome.REDIRECTED, 1L));
  }

  @Test
  void redirectOfAForwardedWriteIsNotCounted() {
    leader.refusal = new Refusal(Refusal.Kind.MOVED, "gone", "http://n1:8080", null, 0, 0);
    wire.send(Wire.request("PUT", "/v1/kv/k", "v", Request.FORWARDED + ": true"));
    assertThat(wire.responses()).map(ReceivedResponse::status).containsExactly(307);
    assertThat(counted(RequestKind.WRITE)).isEmpty();
  }

  @Test
  void abandonedWriteCountsAsUnknownAndATimedOutOneAsUnconfirmed() {
    leader.holding();
    wire.send(Wire.request("PUT", "/v1/kv/a?timeout=1s", "v"));
    leader.passTime(2_000_000_000L);
    assertThat(wire.responses()).hasSize(1);
    wire.send(Wire.request("PUT", "/v1/kv/b", "v"));
    leader.stopLeading();
    assertThat(wire.responses()).hasSize(1);
    assertThat(counted(RequestKind.WRITE))
        .isEqualTo(Map.of(RequestOutcome.UNCONFIRMED, 1L, RequestOutcome.UNKNOWN, 1L));
  }

  @Test
  void writeOfADisconnectedClientIsCounted() {
    leader.holding();
    wire.send(Wire.request("PUT", "/v1/kv/a?w=1", "v"));
    wire.channel.close();
    leader.deliver(0, 1);
    assertThat(counted(RequestKind.WRITE)).isEqualTo(Map.of(RequestOutcome.OK, 1L));
  }

  @Test
  void readsThatALeaderMayNotServeAreCountedByReason() {
    leader.readLeaseExpired = true;
    wire.callWithBody("GET", "/v1/kv/k", "");
    assertThat(counted(RequestKind.READ)).isEqualTo(Map.of(RequestOutcome.NO_LEASE, 1L));
    leader.stopLeading();
    wire.callWithBody("GET", "/v1/kv/k?consistency=local", "");
    assertThat(counted(RequestKind.READ))
        .isEqualTo(Map.of(RequestOutcome.NO_LEASE, 1L, RequestOutcome.NOT_LEADING, 1L));
  }

  @Test
  void conditionalReadsAreCountedByTheirOutcome() {
    wire.callWithBody("PUT", "/v1/kv/k", "v");
    wire.call("GET", "/v1/kv/k", "If-None-Match: *");
    wire.call("GET", "/v1/kv/k", "If-Match: \"1.9\"");
    wire.send("GET /v1/kv/k?min_version=9.9&timeout=1s HTTP/1.1\r\nHost: a\r\n\r\n");
    leader.passTime(2_000_000_000L);
    assertThat(counted(RequestKind.READ))
        .isEqualTo(
            Map.of(
                RequestOutcome.NOT_MODIFIED,
                1L,
                RequestOutcome.CONDITION_UNMET,
                1L,
                RequestOutcome.NOT_REACHED,
                1L));
  }

  @Test
  void internalErrorCountsAsFailedAndNotAsRefused() {
    leader.failure = new IllegalStateException("planted");
    wire.callWithBody("PUT", "/v1/kv/k", "v");
    assertThat(counted(RequestKind.WRITE)).isEqualTo(Map.of(RequestOutcome.FAILED, 1L));
    assertThat(RequestOutcome.FAILED.isRefusal()).isFalse();
    assertThat(RequestOutcome.FAILED.writeLabel()).isEqualTo("unknown");
  }

  @Test
  void malformedRequestCountsAsNeitherReadNorWrite() {
    wire.send("PUT /v1/kv/k HTTP/1.1\r\n\r\n");
    assertThat(wire.responses()).hasSize(1);
    assertThat(counted(RequestKind.OTHER)).isEqualTo(Map.of(RequestOutcome.BAD_REQUEST, 1L));
    assertThat(counted(RequestKind.WRITE)).isEmpty();
  }

  @Test
  void followerCountsItsRefusalsByReason() {
    TestFollower follower = new TestFollower();
    Routes ofFollower = HttpServer.routes(follower, HttpOptions.DEFAULT);
    Wire toFollower = new Wire(ofFollower, HttpOptions.DEFAULT);
    follower.caughtUp = false;
    follower.node.leaderSearch.found = Optional.empty();
    toFollower.callWithBody("GET", "/v1/kv/k?consistency=local", "");
    toFollower.callWithBody("PUT", "/v1/kv/k", "v");
    assertThat(counted(ofFollower, RequestKind.READ))
        .isEqualTo(Map.of(RequestOutcome.NOT_LEVEL, 1L));
    assertThat(counted(ofFollower, RequestKind.WRITE))
        .isEqualTo(Map.of(RequestOutcome.NOT_LEADING, 1L));
  }
}
