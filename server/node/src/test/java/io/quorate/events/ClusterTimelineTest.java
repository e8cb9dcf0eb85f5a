package io.quorate.events;

import static io.quorate.events.ObservedRole.CANDIDATE;
import static io.quorate.events.ObservedRole.FOLLOWER;
import static io.quorate.events.ObservedRole.LEADER;
import static io.quorate.events.ObservedRole.LEADERLESS;
import static io.quorate.events.ObservedRole.REMOVED;
import static io.quorate.events.ObservedRole.STALLED;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Node a leads from 100 on, and b follows it. They report at 9,000. */
final class ClusterTimelineTest {
  private static final long NOW = 9_000;

  private final RoleSpans a = new RoleSpans(0);
  private final RoleSpans b = new RoleSpans(0);

  @BeforeEach
  void elect() {
    a.enter(LEADER, 1, "a", 100);
    b.enter(FOLLOWER, 1, "a", 100);
  }

  private static NodeHistory history(String node, RoleSpans spans, WriteSecond... writes) {
    return new NodeHistory(node, 0, List.of(), spans.since(0, NOW), List.of(writes));
  }

  private static ClusterTimeline timeline(NodeHistory... histories) {
    return new ClusterTimeline(List.of(histories), 2);
  }

  private void failOver() {
    b.enter(LEADERLESS, 1, "", 2_000);
    b.enter(CANDIDATE, 1, "", 2_500);
    b.enter(LEADER, 2, "b", 2_600);
  }

  @Test
  void neitherTheStartNorALateReportNorALostFollowerIsAnOutage() {
    b.enter(CANDIDATE, 1, "", 2_000);
    assertThat(timeline(history("a", a), history("b", b).shifted(50)).outages(0)).isEmpty();
  }

  @Test
  void deadLeaderAndItsOutageAreInferredFromItsFollower() {
    failOver();
    ClusterTimeline timeline = timeline(history("b", b));
    assertThat(timeline.roles("a", 0))
        .containsExactly(new RoleSpan(100, LEADER, 1, "a", 100, 2_000, true));
    assertThat(timeline.outages(2_300))
        .containsExactly(new Outage("outage-before-2600", 2_000, 2_600, false, true));
    assertThat(timeline.outages(2_700)).isEmpty();
  }

  @Test
  void outageStaysAnEstimateAfterTheDeadLeaderIsRemoved() {
    failOver();
    var timeline = new ClusterTimeline(List.of(history("b", b)), 1);
    assertThat(timeline.outages(0)).extracting(Outage::estimated).containsExactly(true);
  }

  @Test
  void restartedLeaderKeepsItsInferredPast() {
    failOver();
    ClusterTimeline timeline = timeline(history("a", new RoleSpans(5_000)), history("b", b));
    assertThat(timeline.roles("a", 0))
        .extracting(RoleSpan::role)
        .containsExactly(LEADER, LEADERLESS);
    assertThat(timeline.outages(0)).extracting(Outage::estimated).containsExactly(true);
  }

  @Test
  void leaderKnowsBetterThanItsFollowerThatItIsStalled() {
    a.enter(STALLED, 1, "a", 3_000);
    assertThat(timeline(history("a", a), history("b", b)).outages(0))
        .containsExactly(new Outage("outage-after-100", 3_000, NOW, true, false));
  }

  @Test
  void outageKeepsItsStartThroughManyElectionsAndInAShortWindow() {
    for (int i = 0; i < RoleSpans.CAPACITY; i++) {
      b.enter(LEADERLESS, 1, "", 2_000 + 2L * i);
      b.enter(CANDIDATE, 1, "", 2_001 + 2L * i);
    }
    var recent = new NodeHistory("b", 0, List.of(), b.since(8_000, NOW), List.of());
    assertThat(timeline(recent).outages(8_000))
        .extracting(Outage::fromMillis)
        .containsExactly(2_000L);
  }

  @ParameterizedTest
  @EnumSource(names = {"PAUSED", "LEADERLESS"})
  void timeWhoseOnlyWitnessWasPausedOrCutOffIsNoOutage(ObservedRole role) {
    b.enter(role, 1, "", 1_000);
    b.enter(LEADERLESS, 1, "", 6_000);
    b.enter(FOLLOWER, 1, "a", 6_100);
    ClusterTimeline timeline = timeline(history("b", b));
    assertThat(timeline.outages(0)).isEmpty();
    assertThat(timeline.unobserved(0))
        .containsExactly(new UnobservedPeriod("unobserved-before-6100", 1_000, 6_100));
  }

  @Test
  void outageThatWasSeenAfterAPauseBeginsWithItsEnd() {
    b.enter(ObservedRole.PAUSED, 1, "", 1_000);
    b.enter(LEADERLESS, 1, "", 4_000);
    b.enter(LEADER, 2, "b", 8_000);
    ClusterTimeline timeline = timeline(history("b", b));
    assertThat(timeline.outages(0))
        .containsExactly(new Outage("outage-before-8000", 4_000, 8_000, false, true));
    assertThat(timeline.unobserved(0))
        .extracting(UnobservedPeriod::toMillis)
        .containsExactly(4_000L);
  }

  @Test
  void nodeThatIsInNoClusterReportsNoOutage() {
    assertThat(new ClusterTimeline(List.of(history("new", new RoleSpans(0))), 0).outages(0))
        .isEmpty();
  }

  @Test
  void spansAreBounded() {
    for (int epoch = 2; epoch < 2 * RoleSpans.CAPACITY; epoch++) {
      a.enter(LEADER, epoch, "a", 100L + epoch);
    }
    assertThat(a.since(0, NOW)).hasSize(RoleSpans.CAPACITY);
  }

  @Test
  void removedNodeReportsNoOutage() {
    b.enter(REMOVED, 1, "", 2_000);
    assertThat(timeline(history("b", b)).outages(0)).isEmpty();
  }

  @Test
  void followerCountsStandInOnlyForAMissingLeader() {
    var measured = new WriteSecond(1_000, "a", 10, false, null);
    var counted = new WriteSecond(1_000, "a", 9, true, null);
    assertThat(timeline(history("a", a, measured), history("b", b, counted)).writes(0))
        .containsExactly(measured);
    assertThat(timeline(history("b", b, counted), history("c", b, counted)).writes(0))
        .containsExactly(counted);
  }
}
