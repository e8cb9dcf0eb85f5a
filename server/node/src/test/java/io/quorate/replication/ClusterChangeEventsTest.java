package io.quorate.replication;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.data.JointConfig;
import io.quorate.core.data.Membership;
import io.quorate.core.data.QuorumPolicy;
import io.quorate.core.view.FollowerProblem;
import io.quorate.core.view.FollowerState;
import io.quorate.core.view.FollowerView;
import io.quorate.core.view.QuorumStatus;
import io.quorate.events.EventLog;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** The events about followers, settings, members and disks. */
final class ClusterChangeEventsTest {
  private static final long SECOND_NANOS = TimeUnit.SECONDS.toNanos(1);
  private static final Membership MEMBERS =
      new Membership(List.of("http://a:1", "http://b:1"), 0, 1, 0, 0);

  private final EventLog log = new EventLog("a", 1, () -> 0);

  private List<String> texts() {
    return log.since(0).stream().map(recorded -> recorded.event().text()).toList();
  }

  private static FollowerView view(FollowerState state) {
    return new FollowerView(
        state,
        state != FollowerState.PROBING,
        0,
        7,
        0,
        null,
        null,
        state != FollowerState.PROBING,
        false);
  }

  private static ConfigEvents.Config config(Membership members) {
    return new ConfigEvents.Config(members, QuorumStatus.of(QuorumPolicy.NONE, 1), null);
  }

  @Test
  void followerComesLagsAndGoesButItsFirstCatchUpIsNoLag() {
    FollowerEvents events = new FollowerEvents(log);
    events.observe(0, "b", view(FollowerState.PROBING), null, 0);
    events.observe(0, "b", view(FollowerState.CATCHING_UP), null, 1);
    events.observe(0, "b", view(FollowerState.STREAMING), null, 2);
    for (int second = 1; second <= 3; second++) {
      events.observe(0, "b", view(FollowerState.CATCHING_UP), null, second * SECOND_NANOS);
    }
    events.observe(0, "b", view(FollowerState.PROBING), "does not respond", 4 * SECOND_NANOS);
    assertThat(texts())
        .containsExactly(
            "follower b is connected and has caught up",
            "follower b lags by 7 versions",
            "follower b does not respond");
  }

  @Test
  void havingNoDataIsAProblemOfAVoterButNotOfALearner() {
    assertThat(withProblem(new FollowerProblem.NoData(), false).unexpectedProblem()).isNotNull();
    assertThat(withProblem(new FollowerProblem.NoData(), true).unexpectedProblem()).isNull();
    assertThat(withProblem(new FollowerProblem.Other("is full"), true).unexpectedProblem())
        .isEqualTo("is full");
  }

  private static FollowerView withProblem(FollowerProblem problem, boolean learner) {
    return new FollowerView(FollowerState.PROBING, false, 0, 7, 0, 0L, problem, false, learner);
  }

  @Test
  void changesOfMembersAndSettingsAreNamed() {
    ConfigEvents events = new ConfigEvents(log);
    events.observe(config(MEMBERS), 0);
    events.observe(config(MEMBERS.withLearner("http://c:1", JointConfig.NO_NODE)), 1);
    events.observe(config(MEMBERS.with(1, 0, 1_500_000)), 2);
    assertThat(texts())
        .containsExactly(
            "member c:1 became a learner",
            "member c:1 was removed",
            "max_delay_ms changed from 0 to 1.5");
  }

  @Test
  void followerThatWasAwayDoesNotReportAnOldChangeAsNew() {
    ConfigEvents events = new ConfigEvents(log);
    events.observe(config(MEMBERS), 0);
    events.observe(config(MEMBERS.with(0, 0, 0)), 60_000);
    assertThat(texts()).isEmpty();
  }

  @Test
  void fullDiskIsRecordedWhenItBeginsAndEnds() {
    HealthLog health = new HealthLog(log);
    health.update(List.of(Persistence.DISK_FULL), 0);
    health.update(List.of(Persistence.DISK_FULL), SECOND_NANOS);
    health.update(List.of(), 2 * SECOND_NANOS);
    assertThat(texts())
        .containsExactly("disk_full: " + Persistence.DISK_FULL.text(), "disk_full: resolved");
  }
}
