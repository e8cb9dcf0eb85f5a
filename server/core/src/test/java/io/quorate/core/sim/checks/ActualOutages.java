package io.quorate.core.sim.checks;

import io.quorate.core.data.Membership;
import io.quorate.core.sim.world.Plan;
import io.quorate.core.sim.world.SimDisk;
import io.quorate.core.sim.world.SimNetwork;
import io.quorate.core.sim.world.SimNode;
import io.quorate.core.sim.world.ZonePlan;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;

/**
 * The outages that one leadership has certainly had, and how many it may have had. The evidence is
 * the replies that the network has delivered, the leader's pauses and its disk. So a follower that
 * is stopped, cut off or lagging counts, whatever the leader concludes. All times are the leader's
 * cluster time.
 */
final class ActualOutages {

  /** In place of the end of an outage. */
  static final long NEVER = 0;

  private static final long TIMEOUT_MILLIS = Plan.LINK_TIMEOUT_NANOS / Plan.MILLI;
  private static final long TICK_MILLIS = Plan.TICK_NANOS / Plan.MILLI;

  /** A leader must notice an interruption of this length. */
  private static final long CERTAIN_MILLIS = 2 * TIMEOUT_MILLIS + 5;

  /**
   * A follower is useless from this long after the first write that it has not acknowledged. So an
   * outage is certain at a lag of three link timeouts.
   */
  private static final long LAG_MILLIS = TIMEOUT_MILLIS;

  /** A node, and the last time at which it could have helped to confirm a new write. */
  private record Usable(SimNode node, long untilMillis) {}

  private final Ledger ledger;
  private final SimNetwork network;
  private final long servingMillis;

  /** No default write that began after this time can have been confirmed soon. */
  private long writableMillis;

  // The latest interruption, and the newest version that was appended before it was certain.
  private long beganMillis;
  private long endedMillis = NEVER;
  private long coveredVersion;

  /** When the leader last continued after a pause. Its followers do not lag while it is paused. */
  private long resumedMillis;

  /** For each of the latest disturbances, the newest version at that time; oldest first. */
  private final ArrayDeque<Long> disturbedVersions = new ArrayDeque<>();

  // The state at the last observation.
  private long appended;
  private long observedMillis;
  private long disturbances;

  ActualOutages(Ledger ledger) {
    this.ledger = ledger;
    this.network = ledger.leader.world().network;
    this.servingMillis = ledger.millis();
    this.writableMillis = servingMillis;
    this.observedMillis = servingMillis;
    this.disturbances = totalDisturbances();
  }

  void observe() {
    long nowMillis = ledger.millis();
    if (nowMillis - writableMillis > CERTAIN_MILLIS) {
      beganMillis = writableMillis;
      endedMillis = nowMillis;
      coveredVersion = appended;
    }
    appended = ledger.appended();
    boolean paused = nowMillis - observedMillis > 2 * TICK_MILLIS;
    observedMillis = nowMillis;
    if (paused) {
      resumedMillis = nowMillis;
    }
    SimDisk disk = ledger.leader.disk();
    boolean diskFull = disk != null && disk.isFull();
    countDisturbances(paused || diskFull || ledger.leader.clusterChanges > 0);
    if (disk == null || !diskFull || disk.freeBytes() > 0) {
      writableMillis = Math.max(writableMillis, quorumUsableMillis(nowMillis));
    }
  }

  /** A larger quorum interrupts the writes, too, if it needs a follower that is not there yet. */
  private long totalDisturbances() {
    return network.disturbances(ledger.leader.index) + ledger.leader.quorumChanges;
  }

  private void countDisturbances(boolean atLeader) {
    long total = totalDisturbances();
    long added = total - disturbances + (atLeader ? 1 : 0);
    disturbances = total;
    for (long i = Math.min(added, GraceCheck.MAX_EXTENSIONS + 1); i > 0; i--) {
      disturbedVersions.add(appended);
      if (disturbedVersions.size() > GraceCheck.MAX_EXTENSIONS + 1) {
        disturbedVersions.remove();
      }
    }
  }

  /** The last time at which the usable voters sufficed for the default quorum and zones. */
  private long quorumUsableMillis(long nowMillis) {
    Membership members = Objects.requireNonNull(ledger.leader.node().state().membership());
    List<Usable> followers = new ArrayList<>();
    for (SimNode node : ledger.leader.world().nodes) {
      if (node != ledger.leader && node.isIn(members, members.config().incoming())) {
        followers.add(new Usable(node, usableMillis(node, nowMillis)));
      }
    }
    followers.sort(Comparator.comparingLong(Usable::untilMillis).reversed());
    int zones = members.settings().zones().writeZones();
    List<SimNode> quorum = new ArrayList<>(List.of(ledger.leader));
    long untilMillis = nowMillis;
    for (Usable follower : followers) {
      if (quorum.size() > members.writeQuorum()
          && (zones == 1 || ZonePlan.spannedBy(quorum) >= zones)) {
        break;
      }
      quorum.add(follower.node());
      untilMillis = follower.untilMillis();
    }
    return untilMillis;
  }

  private long usableMillis(SimNode follower, long nowMillis) {
    int leader = ledger.leader.index;
    // The leader's clock may be slower than the simulated time.
    double silenceNanos = network.silenceNanos(follower.index, leader) * (1 - Plan.MAX_DRIFT);
    long repliedMillis = nowMillis - (long) silenceNanos / Plan.MILLI;
    long lacked = Math.max(ledger.base, network.highestReported(follower.index, leader)) + 1;
    if (lacked > appended) {
      return repliedMillis;
    }
    long ageMillis = (ledger.leader.nowNanos() - ledger.get(lacked).appendedNanos) / Plan.MILLI;
    return Math.min(repliedMillis, Math.max(nowMillis - ageMillis, resumedMillis) + LAG_MILLIS);
  }

  long writableMillis() {
    return writableMillis;
  }

  /** Until when the last outage lasted that the value lived to see; or {@link #NEVER}. */
  long lastEndFor(ClientWrite value) {
    boolean inherited = value.ledger != ledger;
    if (endedMillis != NEVER
        && (inherited || value.revision.version() <= coveredVersion)
        && value.expiresAtMillis > beganMillis) {
      return endedMillis;
    }
    return inherited ? servingMillis : NEVER;
  }

  /**
   * How many outages the value can have seen, if each later epoch and each disturbance caused one.
   * Accurate only up to the first number beyond the limit of extensions.
   */
  long possibleSince(ClientWrite value) {
    if (value.ledger != ledger) {
      return ledger.leadership.epoch() - value.revision.epoch() + disturbedVersions.size();
    }
    // The write may have been appended during the outage that the leadership began with.
    return 1
        + disturbedVersions.stream().filter(version -> version >= value.revision.version()).count();
  }
}
