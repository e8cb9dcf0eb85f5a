package io.quorate.core.sim.checks.rules;

import io.quorate.core.data.Leadership;
import io.quorate.core.message.LeaderHeartbeat;
import io.quorate.core.message.Reply;
import io.quorate.core.sim.checks.InvariantViolation;
import io.quorate.core.sim.checks.InvariantViolation.Invariant;
import io.quorate.core.sim.checks.NodeMonitor;
import io.quorate.core.sim.world.Observer;
import io.quorate.core.sim.world.Plan;
import io.quorate.core.sim.world.SimNode;
import io.quorate.core.sim.world.SimWorld;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;

/**
 * Checks that a node's cluster time advances with its monotonic clock, continues after a restart,
 * and changes otherwise only as docs/internals/expiry.md describes.
 */
final class ClockRules implements Observer {

  /** So many heartbeats in a row must be behind a follower's clock before that moves back. */
  private static final int HEARTBEATS_TO_MOVE_BACK = 8;

  /** A cluster time, or 0 for none, and the time of another clock at that instant. */
  private record Reading(long millis, long nanos) {

    /** Whether the other reading continues this one, apart from rounding. */
    boolean leadsTo(Reading later) {
      return Math.abs(later.millis - millis - (later.nanos - nanos) / Plan.MILLI) <= 2;
    }
  }

  private static final class ProcessRecord {

    /** By the node's monotonic clock. */
    Reading latest;

    Leadership followed = Leadership.NONE;

    /** By how much the latest heartbeats were behind, since one was not; oldest first. */
    final ArrayDeque<Long> lagsMillis = new ArrayDeque<>();

    ProcessRecord(Reading first) {
      this.latest = first;
    }
  }

  private final SimWorld world;
  private final Map<SimNode, ProcessRecord> processes = new HashMap<>();

  /** For each disk, the cluster time at its node's last tick, by the simulated time. */
  private final Map<NodeMonitor, Reading> ticked = new HashMap<>();

  ClockRules(SimWorld world) {
    this.world = world;
  }

  private ProcessRecord processOf(SimNode node) {
    return Objects.requireNonNull(processes.get(node));
  }

  private static Reading read(SimNode node) {
    return new Reading(node.node().clusterMillis(node.nowNanos()), node.nowNanos());
  }

  @Override
  public void onStarted(SimNode node) {
    Reading first = read(node);
    processes.put(node, new ProcessRecord(first));
    Reading saved = ticked.get(node.monitor());
    if (saved != null && !saved.leadsTo(new Reading(first.millis(), world.timeline.nowNanos()))) {
      throw violation(node + " starts at " + first + " after " + saved);
    }
  }

  @Override
  public void onTick(SimNode node) {
    if (node.tickedNanos == node.nowNanos() && processOf(node).latest.millis() != 0) {
      ticked.put(node.monitor(), new Reading(read(node).millis(), world.timeline.nowNanos()));
    }
  }

  @Override
  public void onStep(SimNode node) {
    ProcessRecord process = processOf(node);
    Reading now = read(node);
    boolean expected =
        process.latest.millis() == 0
            ? (now.millis() != 0) == (world.oracle.ledgerOf(node) != null)
            : process.latest.leadsTo(now);
    if (!expected) {
      throw violation(node + "'s time has jumped from " + process.latest + " to " + now);
    }
    process.latest = now;
    if (node.node().role().isLeader()) {
      process.followed = Leadership.NONE;
    }
  }

  @Override
  public void onHeartbeatHandled(
      SimNode node, LeaderHeartbeat heartbeat, long sentMillis, long beforeMillis) {
    ProcessRecord process = processOf(node);
    if (node.node().state().votedFor().equals(heartbeat.leadership())) {
      process.followed = heartbeat.leadership();
    }
    if (!process.followed.equals(heartbeat.leadership()) || node.node().role().isLeader()) {
      return;
    }

    process.latest = read(node);
    long afterMillis = process.latest.millis();
    boolean expected;
    if (beforeMillis == 0) {
      process.lagsMillis.add(Long.MAX_VALUE);
      expected = isAdopted(sentMillis, afterMillis);
    } else if (beforeMillis <= sentMillis) {
      process.lagsMillis.clear();
      expected = afterMillis == sentMillis;
    } else {
      process.lagsMillis.add(beforeMillis - sentMillis);
      expected = mayMoveBack(process, beforeMillis - afterMillis);
    }
    if (!expected) {
      throw violation(
          node + " goes from " + beforeMillis + " to " + afterMillis + " for " + sentMillis);
    }
  }

  /** Each message may have been delayed, so only the smallest of many lags is the clock's error. */
  private static boolean mayMoveBack(ProcessRecord process, long millis) {
    ArrayDeque<Long> lags = process.lagsMillis;
    while (lags.size() > HEARTBEATS_TO_MOVE_BACK) {
      lags.remove();
    }
    if (millis == 0) {
      return true;
    }
    boolean allowed =
        lags.size() == HEARTBEATS_TO_MOVE_BACK && millis > 0 && millis <= Collections.min(lags);
    lags.clear();
    return allowed;
  }

  @Override
  public void onTimeReplied(SimNode node, Reply reply, long clusterMillis) {
    ProcessRecord process = processOf(node);
    if (process.latest.millis() == 0 && clusterMillis != 0 && reply.hasIntactData()) {
      process.latest = read(node);
      process.lagsMillis.add(Long.MAX_VALUE);
      if (!isAdopted(clusterMillis, process.latest.millis())) {
        throw violation(node + " has no time, and ignores " + clusterMillis);
      }
    }
  }

  /** A node whose wall clock is slightly ahead takes the difference for the message's delay. */
  private static boolean isAdopted(long sentMillis, long millis) {
    return millis >= sentMillis && millis < sentMillis + 2_000;
  }

  private static InvariantViolation violation(String what) {
    return new InvariantViolation(Invariant.CLOCK_CONTINUES, what);
  }
}
