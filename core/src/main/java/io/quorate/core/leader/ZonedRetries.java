package io.quorate.core.leader;

import io.quorate.core.data.Refusal;
import java.util.ArrayList;
import java.util.List;

/**
 * Holds back the success of a retry until the original write is in as many zones as the retry
 * requests. The original may have requested fewer, or may be inherited from a leader that never
 * confirmed it, so only the copies that this leader knows of count. Owned by {@link Leader}.
 */
final class ZonedRetries {

  /**
   * A retry that waits for zones.
   *
   * @param write stands for the original write, with the retry's zones, deadline and waiter
   * @param position the original is persisted on this node once its log is persisted through here
   */
  private record Held(Write write, long position) {}

  private final AppendedWrites writes;
  private final Followers followers;
  private final int limit;
  private final List<Held> held = new ArrayList<>();

  ZonedRetries(AppendedWrites writes, Followers followers, int limit) {
    this.writes = writes;
    this.followers = followers;
    this.limit = limit;
  }

  /** The same request, whose success is held back if it turns out to be a retry. */
  WriteRequest guard(WriteRequest request) {
    return request.zones() == 1
        ? request
        : request.withWaiter(new Guard(request.waiter(), request.zones(), request.deadlineNanos()));
  }

  /** Completes the retries that have their zones, or have timed out. */
  void tick(long nowNanos) {
    held.removeIf(retry -> tryConfirm(retry) || tryExpire(retry.write(), nowNanos));
  }

  private boolean tryConfirm(Held retry) {
    Write write = retry.write();
    write.setAckMask(followers.ackMaskOf(write.version()), true);
    boolean ready = write.hasQuorum() && writes.isPersisted(retry.position());
    if (ready) {
      write.confirm();
    }
    return ready;
  }

  private static boolean tryExpire(Write write, long nowNanos) {
    if (nowNanos >= write.deadlineNanos()) {
      write.markOverdue();
    }
    return write.isOverdue();
  }

  /** Notifies every waiter that the outcome is unknown. */
  void abandon() {
    held.forEach(retry -> retry.write().complete(Waiter.Outcome.UNKNOWN));
    held.clear();
  }

  private final class Guard implements Waiter {
    private final Waiter waiter;
    private final int zones;
    private final long deadlineNanos;
    private boolean duplicate;

    Guard(Waiter waiter, int zones, long deadlineNanos) {
      this.waiter = waiter;
      this.zones = zones;
      this.deadlineNanos = deadlineNanos;
    }

    @Override
    public void onDuplicate() {
      duplicate = true;
      waiter.onDuplicate();
    }

    @Override
    public void completed(Write write, Outcome outcome) {
      if (duplicate && outcome == Outcome.CONFIRMED) {
        awaitZones(write);
      } else {
        waiter.completed(write, outcome);
      }
    }

    private void awaitZones(Write original) {
      Write write =
          new Write(List.of(original.last()), original.writeQuorum(), deadlineNanos, waiter);
      write.dropValues();
      write.requireZones(zones, writes.zones());
      // Only a write with w=0 can be confirmed before the leader has persisted it.
      Held retry =
          new Held(write, original.writeQuorum() == 0 ? writes.state().disk().position() : 0);
      if (tryConfirm(retry)) {
        return;
      }
      if (held.size() < limit) {
        held.add(retry);
      } else {
        waiter.refused(Admission.tooManyWaiting(held.size()));
      }
    }

    @Override
    public void refused(Refusal refusal) {
      waiter.refused(refusal);
    }
  }
}
