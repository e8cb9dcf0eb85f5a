package io.quorate.core.sim.world;

import java.util.ArrayDeque;

/**
 * Makes a node lag. Appends and snapshot chunks reach it late and in order, while heartbeats pass.
 * No request times out meanwhile, as on a real link that reports the progress of a transfer.
 */
public final class NarrowLink {

  private record Held(long dueNanos, Runnable transmission) {}

  private final Timeline timeline;
  private final ArrayDeque<Held> oldestFirst = new ArrayDeque<>();
  private long lagNanos;

  NarrowLink(Timeline timeline) {
    this.timeline = timeline;
  }

  boolean isLagging() {
    return lagNanos > 0;
  }

  /** Holds each request from now on for this long. */
  public void lagBy(long nanos) {
    lagNanos = nanos;
  }

  /** Ends the lag, and transmits all that is held. */
  public void clear() {
    lagNanos = 0;
    transmitDue(Long.MAX_VALUE);
  }

  void send(Runnable transmission) {
    if (isLagging()) {
      oldestFirst.add(new Held(timeline.nowNanos() + lagNanos, transmission));
      timeline.after(lagNanos, () -> transmitDue(timeline.nowNanos()));
    } else {
      transmission.run();
    }
  }

  private void transmitDue(long nowNanos) {
    while (!oldestFirst.isEmpty() && oldestFirst.element().dueNanos() <= nowNanos) {
      oldestFirst.remove().transmission().run();
    }
  }
}
