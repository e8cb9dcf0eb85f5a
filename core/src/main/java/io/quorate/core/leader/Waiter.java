package io.quorate.core.leader;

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
        public void completed(Write write, Outcome outcome) {}

        @Override
        public void refused(Refusal refusal) {}
      };

  /** The outcome of a write that got a version. */
  enum Outcome {
    /** The write reached its quorum. */
    CONFIRMED,
    /** The deadline passed first. The write is still being replicated, and may yet be confirmed. */
    UNCONFIRMED,
    /** The leader stepped down, and will never know the outcome. */
    UNKNOWN
  }

  /**
   * The request duplicates an earlier write, and will get that write's outcome. Called at most
   * once, before the outcome.
   */
  default void onDuplicate() {}

  /** The write got a version, and the wait for its quorum is over. */
  void completed(Write write, Outcome outcome);

  /** The write got no version and left no trace. */
  void refused(Refusal refusal);
}
