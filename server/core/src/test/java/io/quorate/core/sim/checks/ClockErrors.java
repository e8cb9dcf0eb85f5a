package io.quorate.core.sim.checks;

import io.quorate.core.sim.world.Plan;
import io.quorate.core.sim.world.SimNode;
import io.quorate.core.sim.world.SimWallClock;
import io.quorate.core.sim.world.SimWorld;

/**
 * Bounds how far a node's cluster time can be from real time, by what has happened in the run: the
 * delay of the messages from which the node took its time, suspensions, and drift.
 */
public final class ClockErrors {

  private final SimWorld world;

  /** Per node: the largest lag of a time that it has adopted. */
  private final long[] adoptedLagNanos;

  ClockErrors(SimWorld world) {
    this.world = world;
    this.adoptedLagNanos = new long[world.plan.totalNodes()];
  }

  /**
   * Delivers the cluster time in a message.
   *
   * @param sentNanos in simulated time
   */
  public void deliver(SimNode sender, SimNode receiver, long sentNanos, Runnable delivery) {
    long beforeMillis = receiver.node().clusterMillis(receiver.nowNanos());
    delivery.run();
    long afterMillis = receiver.node().clusterMillis(receiver.nowNanos());
    if (beforeMillis == 0 ? afterMillis != 0 : afterMillis < beforeMillis) {
      long lagNanos = lagNanos(sender) + world.timeline.nowNanos() - sentNanos + Plan.MILLI;
      adoptedLagNanos[receiver.index] = Math.max(adoptedLagNanos[receiver.index], lagNanos);
    }
  }

  /** A simulated suspension is like a frozen virtual machine, which no clock detects. */
  private long lagNanos(SimNode node) {
    return adoptedLagNanos[node.index] + node.sleptNanos();
  }

  /**
   * How far one node's cluster time may have been behind another's. A new node whose wall clock is
   * slightly ahead takes the difference for a delay, and keeps its own time at first.
   */
  long maxLagMillis() {
    long driftNanos = (long) (2 * Plan.MAX_DRIFT * world.timeline.nowNanos());
    long lagNanos = world.nodes.stream().mapToLong(this::lagNanos).max().orElseThrow();
    return (lagNanos + driftNanos) / Plan.MILLI + 2 * SimWallClock.SMALL_OFFSET_MILLIS;
  }
}
