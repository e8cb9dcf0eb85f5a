package io.quorate.replication;

import io.quorate.core.Node;
import io.quorate.core.data.Leadership;
import io.quorate.core.data.Membership;
import io.quorate.core.handle.LeaderHandle;
import io.quorate.core.role.RoleState;
import io.quorate.events.Detail;
import io.quorate.events.DurationText;
import io.quorate.events.Event;
import io.quorate.events.EventKind;
import io.quorate.events.EventLog;
import io.quorate.events.HistoryClock;
import io.quorate.events.ObservedRole;
import io.quorate.events.RoleSpan;
import io.quorate.events.RoleSpans;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * Records this node's roles over time. A node notices the loss of its leader or its followers only
 * after a timeout, so such a role ends at the last contact. Runs on the core's loop.
 */
final class RoleObserver {

  private final NodeDriver driver;
  private final Node core;
  private final long linkTimeoutNanos;
  private final HistoryClock clock;
  private final EventLog log;
  private final RoleSpans spans;

  /** The sender of the latest accepted heartbeat; none once this node has lost it. */
  private Leadership followed = Leadership.NONE;

  private String leaderId = "";

  /** When that leader last sent a heartbeat or a write. */
  private long contactNanos;

  private long version;

  RoleObserver(
      NodeDriver driver, long linkTimeoutNanos, HistoryClock clock, EventLog log, RoleSpans spans) {
    this.driver = driver;
    this.core = driver.core();
    this.linkTimeoutNanos = linkTimeoutNanos;
    this.clock = clock;
    this.log = log;
    this.spans = spans;
  }

  /** This node has accepted a leader's heartbeat. */
  void onHeartbeat(String id, long nowNanos) {
    contactNanos = nowNanos;
    leaderId = id;
    if (!followed.equals(core.state().votedFor()) && isInContact(nowNanos)) {
      followed = core.state().votedFor();
      log.add(
          Event.of(EventKind.FOLLOWING, "follows " + id + " in epoch " + followed.epoch())
              .with(Detail.LEADER, id)
              .with(Detail.EPOCH, followed.epoch())
              .with(Detail.CANDIDACY, followed.toString()));
    }
  }

  void onPaused(long pausedNanos, long nowNanos) {
    long millis = TimeUnit.NANOSECONDS.toMillis(pausedNanos);
    spans.enter(
        ObservedRole.PAUSED, spans.current().epoch(), "", clock.millisAt(nowNanos - pausedNanos));
    log.add(
        Event.of(EventKind.PAUSED, "resumed after a pause of " + DurationText.of(millis))
            .with(Detail.DURATION_MS, millis));
  }

  void observe(long nowNanos) {
    checkLeader(nowNanos);
    ObservedRole role = currentRole(nowNanos);
    long epoch =
        role == ObservedRole.FOLLOWER
            ? followed.epoch()
            : core.state().epochState().leadership().epoch();
    RoleSpan before = spans.current();
    if (role == before.role() && (epoch == before.epoch() || role == ObservedRole.CANDIDATE)) {
      return;
    }
    long sinceNanos = nowNanos;
    if (before.role() == ObservedRole.FOLLOWER) {
      spans.enter(ObservedRole.LEADERLESS, before.epoch(), "", clock.millisAt(contactNanos));
      if (role == ObservedRole.LEADERLESS) {
        return;
      }
    } else if (before.role() == ObservedRole.LEADER
        && core.role() instanceof RoleState.LeaderRole leading) {
      sinceNanos = quorumContactNanos(leading.handle(), nowNanos);
    }
    spans.enter(role, epoch, leaderOf(role), clock.millisAt(sinceNanos));
  }

  private String leaderOf(ObservedRole role) {
    return switch (role) {
      case LEADER, STALLED -> driver.identity().id();
      case FOLLOWER -> leaderId;
      case CANDIDATE, LEADERLESS, PAUSED, REMOVED -> "";
    };
  }

  private void checkLeader(long nowNanos) {
    boolean received = core.state().lastVersion() != version;
    version = core.state().lastVersion();
    if (followed.equals(Leadership.NONE)) {
      return;
    }
    if (!followed.equals(core.state().votedFor()) || isRemoved()) {
      followed = Leadership.NONE;
    } else if (received) {
      contactNanos = nowNanos;
    } else if (!isInContact(nowNanos)) {
      followed = Leadership.NONE;
      log.add(
          Event.of(EventKind.LEADER_LOST, "lost contact with its leader " + leaderId)
              .with(Detail.LEADER, leaderId));
    }
  }

  /** Without disks, the core has no election timeout. */
  private boolean isInContact(long nowNanos) {
    return driver.isDurable()
        ? core.hasLiveLeader(nowNanos)
        : nowNanos - contactNanos <= linkTimeoutNanos;
  }

  private boolean isRemoved() {
    Membership members = core.state().membership();
    return members != null && members.isRemoved();
  }

  private ObservedRole currentRole(long nowNanos) {
    if (core.role() instanceof RoleState.LeaderRole leading) {
      boolean works =
          leading.isServing()
              && !core.mayBeSuperseded(nowNanos)
              && !driver.persistence().isOutOfSpace()
              && leading.handle().writeReadiness(nowNanos).isReady();
      return works ? ObservedRole.LEADER : ObservedRole.STALLED;
    }
    if (isRemoved()) {
      return ObservedRole.REMOVED;
    }
    // A pre-vote may begin while the leader is still in contact, and is then no sign of an outage.
    if (!followed.equals(Leadership.NONE) && !core.hasCutOffLeader(nowNanos)) {
      return ObservedRole.FOLLOWER;
    }
    return ElectionEvents.electionOf(core.role()) == null
        ? ObservedRole.LEADERLESS
        : ObservedRole.CANDIDATE;
  }

  /** When the leader last heard from as many followers as a default write needs. */
  private static long quorumContactNanos(LeaderHandle leader, long nowNanos) {
    long silenceNanos =
        leader.followers().views(nowNanos).stream()
            .filter(view -> !view.learner())
            .flatMap(view -> Stream.ofNullable(view.lastContactNanos()))
            .mapToLong(nanos -> nowNanos - nanos)
            .sorted()
            .limit(leader.writeReadiness(nowNanos).neededFollowers())
            .max()
            .orElse(0);
    return nowNanos - silenceNanos;
  }
}
