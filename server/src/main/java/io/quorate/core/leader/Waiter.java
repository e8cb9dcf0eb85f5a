package io.quorate.core.leader;

import io.quorate.core.data.Refusal;

/**
 * Whoever asked for a write. Exactly one of {@link #completed} and {@link #refused} is called, once.
 * All methods are called on the leader's event loop, and must not call the leader.
 */
public interface Waiter {

  /** Nobody waits. */
  Waiter NOBODY =
      new Waiter() {
        @Override
        public void completed(Write write, Outcome answer) {}

        @Override
        public void refused(Refusal refusal) {}
      };

  /** How a write that got a version ended for the one who asked for it. */
  enum Outcome {
    /** Its quorum has it. */
    CONFIRMED,
    /** Its deadline passed first: it is still being replicated and may yet be confirmed. */
    UNCONFIRMED,
    /** The leader stopped leading: this node will not learn the outcome. */
    UNKNOWN
  }

  /**
   * The request repeats an earlier write, and will get that one's answer. Called before the answer,
   * at most once.
   */
  default void repeats() {}

  /** The write got a version, and this is how waiting for its quorum ended. */
  void completed(Write write, Outcome answer);

  /** The write got no version and left no trace. */
  void refused(Refusal refusal);
}
