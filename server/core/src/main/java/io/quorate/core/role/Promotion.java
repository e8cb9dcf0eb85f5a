package io.quorate.core.role;

import io.quorate.core.data.Invariants;
import io.quorate.core.view.PromotionOutcome;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * An operator's request that this node lead. Pending until the node serves, loses its election, or
 * times out.
 */
final class Promotion {

  /** Null unless a promotion is pending. Invariant: each callback is called, and only once. */
  private @Nullable Consumer<PromotionOutcome> callback;

  private long deadlineNanos;

  void begin(long newDeadlineNanos, Consumer<PromotionOutcome> newCallback) {
    Invariants.check(!isPending(), "one promotion is pending at a time");
    deadlineNanos = newDeadlineNanos;
    callback = newCallback;
  }

  boolean isPending() {
    return callback != null;
  }

  boolean isOverdue(long nowNanos) {
    return isPending() && nowNanos >= deadlineNanos;
  }

  /** Reports the outcome, if a promotion is pending. */
  void complete(PromotionOutcome outcome) {
    Consumer<PromotionOutcome> waiting = callback;
    callback = null;
    if (waiting != null) {
      waiting.accept(outcome);
    }
  }
}
