package io.quorate.core.sim.world;

import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.PriorityQueue;

/**
 * The bandwidth that all outgoing traffic of one machine shares. As with TCP, each connection that
 * has bytes to send gets an equal part, and delivers its messages in order.
 */
public final class Uplink {

  /** One message on a connection. */
  private record Transfer(long bytes, Runnable arrival) {}

  /** The sending side of one connection. */
  public final class Flow {
    private final ArrayDeque<Transfer> unsent = new ArrayDeque<>();

    /** The value of {@link #bytesPerFlow} at which the oldest transfer has left. */
    private double endBytes;

    private long lastArrivalNanos;
    private boolean closed;

    /** Sends a message after all earlier ones of this connection. */
    public void send(long bytes, Runnable arrival) {
      if (closed) {
        return;
      }
      advance();
      unsent.add(new Transfer(bytes, arrival));
      if (unsent.size() == 1) {
        beginOldest();
        scheduleNextEnd();
      }
    }

    /** How many messages have not left completely. */
    int unsentMessages() {
      return unsent.size();
    }

    /** Drops all messages that have not arrived. */
    void close() {
      advance();
      closed = true;
      unsent.clear();
      if (active.remove(this)) {
        scheduleNextEnd();
      }
    }

    private void beginOldest() {
      endBytes = bytesPerFlow + unsent.element().bytes();
      active.add(this);
    }

    private void endOldest() {
      Transfer sent = unsent.remove();
      long queueNanos = active.isEmpty() ? 0 : capacity.queueNanos();
      long nowNanos = timeline.nowNanos();
      lastArrivalNanos =
          Math.max(lastArrivalNanos, nowNanos + capacity.latencyNanos() + queueNanos);
      timeline.after(
          lastArrivalNanos - nowNanos,
          () -> {
            if (!closed) {
              sent.arrival().run();
            }
          });
      if (!unsent.isEmpty()) {
        beginOldest();
      }
    }
  }

  private final Timeline timeline;
  private final Capacity capacity;

  /** The connections that have bytes to send; first the one whose message ends first. */
  private final PriorityQueue<Flow> active =
      new PriorityQueue<>(Comparator.comparingDouble(flow -> flow.endBytes));

  /** How much a connection would have sent by {@link #advancedNanos} if it were never idle. */
  private double bytesPerFlow;

  private long advancedNanos;

  /** Identifies the latest scheduled end of a message. Earlier ones are void. */
  private long schedule;

  Uplink(Timeline timeline, Capacity capacity) {
    this.timeline = timeline;
    this.capacity = capacity;
  }

  public Flow newFlow() {
    return new Flow();
  }

  private double bytesPerFlowAndNano() {
    return (double) capacity.uplinkBytes() / Plan.LINK_TIMEOUT_NANOS / active.size();
  }

  private void advance() {
    if (!active.isEmpty()) {
      bytesPerFlow += (timeline.nowNanos() - advancedNanos) * bytesPerFlowAndNano();
    }
    advancedNanos = timeline.nowNanos();
  }

  private void scheduleNextEnd() {
    schedule++;
    if (active.isEmpty()) {
      return;
    }
    long scheduled = schedule;
    double leftBytes = Math.max(0, active.element().endBytes - bytesPerFlow);
    timeline.after(
        (long) Math.ceil(leftBytes / bytesPerFlowAndNano()),
        () -> {
          if (scheduled == schedule) {
            advance();
            active.remove().endOldest();
            scheduleNextEnd();
          }
        });
  }
}
