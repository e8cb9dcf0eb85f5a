package io.quorate.http.admin;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.data.Refusal;
import io.quorate.core.state.ServingState;
import io.quorate.http.ReceivedResponse;
import io.quorate.http.TestFollower;
import io.quorate.http.TestLeader;
import io.quorate.http.Wire;
import io.quorate.replication.api.ClusterChangeResult;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Promotions and switchovers, and how a leader change affects clients. */
final class ClusterChangeTest {

  private final TestFollower follower = new TestFollower();
  private final TestLeader leader = new TestLeader(5);
  private final Wire toFollower = new Wire(follower);
  private final Wire toLeader = new Wire(leader);

  private ReceivedResponse promote(ClusterChangeResult result) {
    follower.node.promotion = CompletableFuture.completedFuture(result);
    return toFollower.call("POST", "/v1/promote");
  }

  private ReceivedResponse switchOver(ClusterChangeResult result) {
    leader.switchover = CompletableFuture.completedFuture(result);
    return toLeader.call("POST", "/v1/switchover?to=f1");
  }

  @Test
  void promotionRespondsOnceTheNodeServes() {
    CompletableFuture<ClusterChangeResult> promotion = new CompletableFuture<>();
    follower.node.promotion = promotion;
    toFollower.send(Wire.request("POST", "/v1/promote?force=true&timeout=2s", ""));
    assertThat(toFollower.received()).isEmpty();
    promotion.complete(new ClusterChangeResult.Promoted("f0", 4, 1000, true));
    ReceivedResponse done = toFollower.response();
    assertThat(done.status()).isEqualTo(200);
    assertThat(done.text())
        .isEqualTo("{\"id\":\"f0\",\"epoch\":4,\"base_version\":1000,\"unclean\":true}");
    assertThat(follower.node.promotions).containsExactly("true 2000000000");
  }

  @Test
  void promotionIsUnforcedAndHasThirtySecondsByDefault() {
    assertThat(promote(new ClusterChangeResult.Promoted("f0", 4, 1000, false)).text())
        .contains("\"unclean\":false");
    toFollower.call("POST", "/v1/promote?force=false");
    assertThat(follower.node.promotions).containsExactly("false 30000000000", "false 30000000000");
  }

  @Test
  void promotionWithTooFewVotesReportsTheirNumber() {
    ReceivedResponse refused =
        promote(new ClusterChangeResult.Refused("2 of 4 nodes can be reached", 2, 4));
    refused.assertNotApplied(409);
    assertThat(refused.text())
        .contains("\"detail\":\"2 of 4 nodes can be reached\"")
        .endsWith("\"grants\":2,\"needed\":4}");
  }

  @Test
  void refusalForAnotherReasonOmitsTheNumberOfVotes() {
    ReceivedResponse refused = toLeader.call("POST", "/v1/promote");
    refused.assertNotApplied(409);
    assertThat(refused.text()).contains("this node leads already").doesNotContain("needed");
  }

  @Test
  void timedOutPromotionIsReportedAsUnknown() {
    ReceivedResponse late =
        promote(new ClusterChangeResult.TimedOut("elected, and 0 of 1 followers have entered"));
    late.assertUnavailable();
    assertThat(late.text())
        .contains("0 of 1 followers have entered")
        .contains("\"outcome\":\"unknown\"");
  }

  @Test
  void switchoverResponseReportsThePause() {
    ReceivedResponse moved =
        switchOver(new ClusterChangeResult.Transferred("n0", "f1", 5, 12_500_000));
    assertThat(moved.status()).isEqualTo(200);
    assertThat(moved.text())
        .isEqualTo("{\"from\":\"n0\",\"to\":\"f1\",\"epoch\":5,\"paused_ms\":12.5}");
    toLeader.call("POST", "/v1/switchover?to=http%3A%2F%2Ff1%3A80&timeout=250ms");
    assertThat(leader.switchovers).containsExactly("f1 10000000000", "http://f1:80 250000000");
  }

  @Test
  void refusedSwitchoverLeavesTheLeaderLeading() {
    ReceivedResponse refused =
        switchOver(new ClusterChangeResult.Refused("f1 is out of reach; this node leads on"));
    refused.assertNotApplied(409);
    assertThat(refused.text()).contains("this node leads on");
  }

  @Test
  void undecidedSwitchoverIsReportedAsUnknown() {
    ReceivedResponse unknown = switchOver(new ClusterChangeResult.TimedOut("f1 may take over yet"));
    assertThat(unknown.status()).isEqualTo(503);
    assertThat(unknown.text()).contains("\"outcome\":\"unknown\"").contains("f1 may take over yet");
  }

  @Test
  void unknownTargetOfASwitchoverIsNamed() {
    ReceivedResponse refused =
        switchOver(new ClusterChangeResult.UnknownTarget("no follower has this id or URL"));
    refused.assertNotApplied(400);
    assertThat(refused.text()).contains("\"detail\":\"to=f1: no follower has this id or URL\"");
  }

  @Test
  void writeHeldDuringASwitchoverIsRedirectedToTheNewLeader() {
    leader.refusal = new Refusal(Refusal.Kind.MOVED, "f1 leads now", "http://f1:8080", null, 0, 0);
    ReceivedResponse moved = toLeader.put("/v1/kv/a%20b?w=2", "v");
    moved.assertNotApplied(307);
    assertThat(moved.header("Location")).isEqualTo("http://f1:8080/v1/kv/a%20b?w=2");
    assertThat(toLeader.put("/v1/kv/k?w=2", "v").header("Location"))
        .isEqualTo("http://f1:8080/v1/kv/k?w=2");
    leader.refusal = new Refusal(Refusal.Kind.MOVED, "another node leads now");
    toLeader.put("/v1/kv/k", "v").assertNotApplied(503);
  }

  @Test
  void formerLeaderRefusesToChangeSettings() {
    leader.leadershipEnded = true;
    ReceivedResponse refused = toLeader.callWithBody("PATCH", "/v1/config", "{\"write_quorum\":1}");
    refused.assertNotApplied(503);
    assertThat(refused.header("Retry-After")).isEqualTo("1");
    assertThat(refused.text()).contains("\"detail\":\"this node no longer leads\"");
  }

  @Test
  void writesAreRefusedWhenTheDiskIsFull() {
    leader.refusal = new Refusal(Refusal.Kind.DISK_FULL, "the disk is full");
    toLeader.put("/v1/kv/k", "v").assertNotApplied(507);
  }

  @Test
  void onlyConfirmedReadsNeedAReadLease() {
    toLeader.put("/v1/kv/k", "v");
    leader.readLeaseExpired = true;
    ReceivedResponse refused = toLeader.call("GET", "/v1/kv/k");
    refused.assertUnavailable();
    assertThat(refused.text()).contains("the lease has expired");
    assertThat(toLeader.call("GET", "/v1/kv/none").status()).isEqualTo(503);
    assertThat(toLeader.call("GET", "/v1/kv/k?consistency=local").text()).isEqualTo("v");
    leader.readLeaseExpired = false;
    assertThat(toLeader.call("GET", "/v1/kv/k").text()).isEqualTo("v");
  }

  @ParameterizedTest
  @ValueSource(strings = {"/v1/kv/k", "/v1/kv"})
  void confirmedReadIsRepeatedOnceTheReadLeaseIsRenewed(String target) {
    leader.readLeaseExpired = true;
    leader.whileAwaitingReadLease =
        () -> {
          new Wire(leader).put("/v1/kv/k", "new");
          leader.readLeaseExpired = false;
        };
    ReceivedResponse read = toLeader.call("GET", target, "Accept: application/json");
    assertThat(read.status()).isEqualTo(200);
    assertThat(read.text()).contains("\"key\":\"k\"");
  }

  @Test
  void readLeaseIsCheckedAfterTheValueIsRead() {
    toLeader.put("/v1/kv/k", "old");
    leader.beforeReadLeaseIsRead = () -> new Wire(leader).put("/v1/kv/k", "new");
    assertThat(toLeader.call("GET", "/v1/kv/k").text()).isEqualTo("old");
    assertThat(leader.lastVersion()).isEqualTo(2);
  }

  @ParameterizedTest
  @ValueSource(strings = {"confirmed", "local"})
  void readIsRefusedWhenLeadershipEndsMeanwhile(String consistency) {
    toLeader.put("/v1/kv/k", "v");
    leader.beforeServingStateIsRead = leader::stopLeading;
    for (String key : new String[] {"k", "none"}) {
      ReceivedResponse refused =
          toLeader.call("GET", "/v1/kv/" + key + "?consistency=" + consistency);
      assertThat(refused.status()).isEqualTo(503);
      assertThat(refused.text()).contains("this node is stopping");
    }
  }

  @Test
  void localReadChecksTheServingStateAgainAfterReadingTheValue() {
    toLeader.put("/v1/kv/k", "v");
    leader.earlierStates.add(ServingState.Basic.SERVING);
    leader.earlierStates.add(ServingState.Basic.STOPPING);
    assertThat(toLeader.call("GET", "/v1/kv/k?consistency=local").status()).isEqualTo(503);
  }

  @ParameterizedTest
  @ValueSource(strings = {"1", "2"})
  void quorumBelowTheMinimumIsRefusedNamingTheAcceptedOnes(String quorum) {
    leader.minWriteQuorum = 3;
    ReceivedResponse refused = toLeader.put("/v1/kv/k?w=" + quorum, "v");
    refused.assertNotApplied(400);
    assertThat(refused.text())
        .contains("\"detail\":\"w=" + quorum + ": w takes 0, 3 to 5, auto, majority or all\"");
    ReceivedResponse patch =
        toLeader.callWithBody("PATCH", "/v1/config", "{\"write_quorum\":" + quorum + "}");
    patch.assertNotApplied(400);
    assertThat(patch.text()).contains("write_quorum takes 0, 3 to 5, \\\"majority\\\"");
    for (String accepted : new String[] {"0", "3", "5", "majority", "all"}) {
      assertThat(toLeader.put("/v1/kv/k?w=" + accepted, "v").status()).isEqualTo(200);
    }
  }

  @Test
  void majorityAndDefaultBelowTheMinimumAreRefusedToo() {
    leader.minWriteQuorum = 4;
    assertThat(toLeader.put("/v1/kv/k?w=majority", "v").text())
        .contains("\"detail\":\"w=majority: w takes 0, 4 to 5, auto, majority or all\"");
    ReceivedResponse byDefault = toLeader.put("/v1/kv/k", "v");
    byDefault.assertNotApplied(400);
    assertThat(byDefault.text())
        .contains("\"detail\":\"w is not set, which means 3: w takes 0, 4 to 5, ");
    leader.minWriteQuorum = 6;
    assertThat(toLeader.put("/v1/kv/k?w=all", "v").text())
        .contains("w takes 0, auto, majority or all");
    assertThat(leader.lastVersion()).isZero();
  }
}
