package io.quorate.core.leader;

import io.quorate.core.data.Refusal;
import io.quorate.core.state.ServingState;
import java.util.Comparator;
import java.util.PriorityQueue;

/**
 * Refusals for an unmet condition that wait for the lease. Such a refusal reports a key's state
 * like a confirmed read, and a leader without a lease may have been replaced. Owned by {@link
 * Leader}.
 */
final class HeldRefusals {
  private static final Refusal NO_LEASE =
      new Refusal(Refusal.Kind.NOT_LEADING, ServingState.Basic.LEASE_EXPIRED.describe());

  private record Held(Waiter waiter, Refusal refusal, long deadlineNanos) {}

  private final int limit;
  private final PriorityQueue<Held> held =
      new PriorityQueue<>(Comparator.comparingLong(Held::deadlineNanos));

  HeldRefusals(int limit) {
    this.limit = limit;
  }

  /** The same request, whose refusal for an unmet condition is held. */
  WriteRequest guard(WriteRequest request) {
    return request.withWaiter(new Guard(request.waiter(), request.deadlineNanos()));
  }

  boolean isEmpty() {
    return held.isEmpty();
  }

  /** Sends the refusals if the lease holds. Otherwise fails those whose deadline has passed. */
  void release(boolean holdsLease, long nowNanos) {
    while (!held.isEmpty() && (holdsLease || held.element().deadlineNanos() <= nowNanos)) {
      Held first = held.remove();
      first.waiter().refused(holdsLease ? first.refusal() : NO_LEASE);
    }
  }

  private final class Guard implements Waiter {
    private final Waiter waiter;
    private final long deadlineNanos;

    Guard(Waiter waiter, long deadlineNanos) {
      this.waiter = waiter;
      this.deadlineNanos = deadlineNanos;
    }

    @Override
    public void completed(Write write, Outcome outcome) {
      waiter.completed(write, outcome);
    }

    @Override
    public void refused(Refusal refusal) {
      if (!refusal.reportsState()) {
        waiter.refused(refusal);
      } else if (held.size() < limit) {
        held.add(new Held(waiter, refusal, deadlineNanos));
      } else {
        waiter.refused(NO_LEASE);
      }
    }
  }
}
