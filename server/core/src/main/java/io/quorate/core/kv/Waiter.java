package io.quorate.core.kv;

import io.quorate.core.data.Refusal;

/**
 * Receives the outcome of a write. Exactly one of {@link #completed} and {@link #refused} is
 * called, once. All methods run on the leader's event loop, and must not call the leader.
 */
public interface Waiter {

  /** Ignores the outcome. */
  Waiter NONE =
      new Waiter() {
        @Override
        public void completed(WriteResult result, Outcome outcome) {}

        @Override
        public void refused(Refusal refusal) {}
      };

  /** The outcome of a write that got a version. */
  enum Outcome {
    /** The write reached its quorum. */
    CONFIRMED,
    /** The wait has ended first. The write is still being replicated, and may yet be confirmed. */
    UNCONFIRMED,
    /** The leader stepped down, and will never know the outcome. */
    UNKNOWN
  }

  /**
   * The leader has taken the request, so it is not redirected any more. Called at most once, before
   * the other methods.
   */
  default void onProposed(long nowNanos) {}

  /**
   * Identifies the request's connection, whose writes keep their order; 0 for none. Two connections
   * with the same number only wait for each other.
   */
  default int connection() {
    return 0;
  }

  /** The waiter that stands for the client: this one, unless it wraps another. */
  default Waiter origin() {
    return this;
  }

  /** The heap that this waiter retains now, beyond the request's changes. */
  default long heapBytes() {
    return 0;
  }

  /**
   * The request duplicates an earlier write, and will get that write's outcome. Called at most
   * once, before the outcome.
   */
  default void onDuplicate() {}

  /** The write got a version, and the wait for its quorum is over. */
  void completed(WriteResult result, Outcome outcome);

  /** The write got no version and left no trace. */
  void refused(Refusal refusal);
}
