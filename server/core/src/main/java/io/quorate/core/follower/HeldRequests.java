package io.quorate.core.follower;

import io.quorate.core.data.Invariants;
import io.quorate.core.data.Mutation;
import java.util.ArrayDeque;
import java.util.List;

/**
 * The leader's appends and snapshot chunks that wait for capacity in a busy log, in arrival order.
 * A held request has had no effect, and is judged by the node's state at the time of its release.
 * Not thread-safe.
 */
public final class HeldRequests {

  /** What a request retains beyond its mutations, so that empty requests are bounded, too. */
  private static final int OVERHEAD_BYTES = 256;

  /** An append or a snapshot chunk, with the callback for its reply. */
  public interface Request {

    /**
     * Applies or refuses the request, and arranges its reply.
     *
     * @param mayWait if false, a busy log refuses the request
     * @return false if the request has to wait, and had no effect
     */
    boolean handle(boolean mayWait, long nowNanos);
  }

  private record Held(Request request, long bytes) {}

  private final long maxBytes;
  private final long timeoutNanos;
  private final ArrayDeque<Held> oldestFirst = new ArrayDeque<>();

  /** Invariant: below {@link #maxBytes} without the newest request. */
  private long bytes;

  /** When the oldest request became the oldest. */
  private long progressNanos;

  /**
   * @param maxBytes the limit, which one request may cross, as in the leader's window
   * @param timeoutNanos how long the oldest request may block the others
   */
  public HeldRequests(long maxBytes, long timeoutNanos) {
    this.maxBytes = maxBytes;
    this.timeoutNanos = timeoutNanos;
  }

  public boolean isEmpty() {
    return oldestFirst.isEmpty();
  }

  /**
   * Holds a request behind the others. If the limit is reached, none of them waits any longer: one
   * refusal makes the leader start over, and the replies stay in order.
   */
  public void add(Request request, List<Mutation> mutations, long nowNanos) {
    release(nowNanos);
    if (isEmpty()) {
      progressNanos = nowNanos;
    }
    boolean mayWait = bytes < maxBytes;
    Held held = new Held(request, OVERHEAD_BYTES + Mutation.sizeBytes(mutations));
    oldestFirst.add(held);
    bytes += held.bytes();
    if (!mayWait) {
      release(false, nowNanos);
    }
    Invariants.check(bytes - held.bytes() < maxBytes, "only the newest request crosses the limit");
  }

  /** Handles the requests that need not wait any longer; after the timeout, all of them. */
  public void release(long nowNanos) {
    if (!isEmpty()) {
      release(true, nowNanos);
      if (nowNanos - progressNanos > timeoutNanos) {
        release(false, nowNanos);
      }
    }
  }

  private void release(boolean mayWait, long nowNanos) {
    for (Held oldest = oldestFirst.poll(); oldest != null; oldest = oldestFirst.poll()) {
      if (!oldest.request().handle(mayWait, nowNanos)) {
        oldestFirst.addFirst(oldest);
        return;
      }
      bytes -= oldest.bytes();
      progressNanos = nowNanos;
    }
  }
}
