package io.quorate.core.sim.world;

import java.util.PriorityQueue;

/**
 * The event queue, in virtual nanoseconds. Simultaneous events run in the order in which they were
 * scheduled.
 */
public final class Timeline {

  private record Event(long atNanos, long number, Runnable action) implements Comparable<Event> {
    @Override
    public int compareTo(Event other) {
      int byTime = Long.compare(atNanos, other.atNanos);
      return byTime != 0 ? byTime : Long.compare(number, other.number);
    }
  }

  private final PriorityQueue<Event> events = new PriorityQueue<>();
  private long scheduled;
  private long eventsRun;
  private long nowNanos;
  private Runnable afterEvent = () -> {};

  public long nowNanos() {
    return nowNanos;
  }

  /** How many events have run. */
  public long eventsRun() {
    return eventsRun;
  }

  public void after(long delayNanos, Runnable action) {
    scheduled++;
    events.add(new Event(nowNanos + delayNanos, scheduled, action));
  }

  /** Runs the next event. */
  public void step() {
    Event event = events.remove();
    nowNanos = event.atNanos();
    eventsRun++;
    event.action().run();
    afterEvent.run();
  }

  /** Sets an action that follows each event, and does not count as one. */
  public void afterEachEvent(Runnable action) {
    afterEvent = action;
  }

  /** Runs events until at least this much time has passed. */
  public void runFor(long nanos) {
    long endNanos = nowNanos + nanos;
    while (nowNanos < endNanos) {
      step();
    }
  }
}
