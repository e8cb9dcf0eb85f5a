package io.quorate.core.role;

import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * An operator's request that this node lead. Pending until the node serves, loses its election, or
 * times out.
 */
final class Promotion {

  private @Nullable Consumer<PromotionOutcome> callback;
  private long deadlineNanos;

  void begin(long newDeadlineNanos, Consumer<PromotionOutcome> newCallback) {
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
