package io.quorate.core.sim.checks.rules;

import io.quorate.core.data.Receipt;
import io.quorate.core.data.Sequence;
import io.quorate.core.sim.checks.ClientWrite;
import io.quorate.core.sim.checks.InvariantViolation;
import io.quorate.core.sim.checks.InvariantViolation.Invariant;
import io.quorate.core.sim.checks.Ledger;
import io.quorate.core.sim.world.Observer;
import io.quorate.core.sim.world.Plan;
import io.quorate.core.sim.world.SimNode;
import io.quorate.core.sim.world.SimWorld;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;

/**
 * Checks the times by which a leader ends a grace period, and by which nodes drop a client slot.
 */
final class RetentionRules implements Observer {

  /** Cluster times are rounded to milliseconds. */
  private static final long ROUNDING_NANOS = 2 * Plan.MILLI;

  private final SimWorld world;
  private final DeliveredReplies replies;

  /** The latest time at which each leadership has claimed that writes were possible. */
  private final Map<Ledger, Long> writableMillis = new HashMap<>();

  RetentionRules(SimWorld world, DeliveredReplies replies) {
    this.world = world;
    this.replies = replies;
  }

  @Override
  public void onTick(SimNode node) {
    LeaderRecord leader = world.plan.durable() && node.isServing() ? replies.ofLeader(node) : null;
    if (leader == null) {
      return;
    }
    long claimedMillis = node.node().store().outages().writableMillis();
    if (claimedMillis > writableMillis.getOrDefault(leader.ledger, 0L)) {
      writableMillis.put(leader.ledger, claimedMillis);
      long ageNanos = (leader.ledger.millis() - claimedMillis) * Plan.MILLI;
      requireWritable(leader, node.nowNanos() - ageNanos - ROUNDING_NANOS);
    }
  }

  /**
   * Values with a grace period expire through this time. So the default quorum must have accepted a
   * later heartbeat, and it and the leader's disk must have had the writes from before.
   */
  private void requireWritable(LeaderRecord leader, long nanos) {
    Ledger ledger = leader.ledger;
    long version = lastAppendedBefore(ledger, nanos);
    int witnesses =
        leader.countVoters(
            voter -> voter.followedNanos >= nanos && voter.newestAcknowledged() >= version);
    if (witnesses < Math.min(leader.voters.size(), world.oracle.defaults.lowestSince(ledger, nanos))
        || ledger.leader.monitor().durableState().appliedVersion() < version) {
      throw new InvariantViolation(
          Invariant.WRITABLE_BY_EVIDENCE,
          ledger.leadership
              + " was writable after version "
              + version
              + " by "
              + witnesses
              + " voters");
    }
  }

  /** Returns 0 if the leadership had appended nothing. */
  private static long lastAppendedBefore(Ledger ledger, long nanos) {
    for (long version = ledger.appended(); version > ledger.base; version--) {
      if (ledger.get(version).appendedNanos < nanos) {
        return version;
      }
    }
    return 0;
  }

  /** A dropped slot leaves only its time, which must cover every copy of its request. */
  @Override
  public void onVisible(ClientWrite last) {
    Receipt receipt = last.receipt;
    if (receipt != null
        && receipt.id() instanceof Sequence
        && last.attempts.stream()
            .map(request -> Objects.requireNonNull(request.idempotency))
            .allMatch(sent -> sent.timeMillis() > receipt.appendedMillis())) {
      throw new InvariantViolation(
          Invariant.RECEIPT_COVERS_REQUEST,
          receipt + " is older than its request " + last.attempts);
    }
  }
}
