package io.quorate.core.queue;

import io.quorate.core.data.Invariants;
import io.quorate.core.data.Key;
import io.quorate.core.data.Refusal;
import io.quorate.core.data.RequestId;
import io.quorate.core.flow.FlowControl;
import io.quorate.core.kv.KeyWaiters;
import io.quorate.core.kv.WriteRequest;
import io.quorate.core.queue.QueuedWrite.State;
import io.quorate.core.response.PendingResponses;
import io.quorate.core.state.ClusterClock;
import io.quorate.core.state.Deadlines;
import io.quorate.core.state.LeaderLimits;
import io.quorate.core.state.RequestBudget;
import io.quorate.core.state.RequestBudget.Account;
import io.quorate.core.store.Store;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The contents of the {@link WriteQueue}, with their indexes and their share of the budget. */
final class QueuedWrites {

  /** Tickets come from clients, so they may repeat. Comparable, in case hash codes collide. */
  private record Reservation(long ticket, Key firstKey) implements Comparable<Reservation> {
    @Override
    public int compareTo(Reservation other) {
      int byTicket = Long.compare(ticket, other.ticket);
      return byTicket != 0 ? byTicket : firstKey.compareTo(other.firstKey);
    }
  }

  private static final int TICKETS_PER_MILLI = 1_000;

  private final Store store;
  private final ClusterClock clock;
  private final LeaderLimits limits;
  private final PendingResponses responses;
  private final RequestBudget budget;
  private final FlowControl<QueuedWrite> flow;
  private final WaitLines lines;
  private final Deadlines<QueuedWrite> deadlines = new Deadlines<>();

  private final HeldWrites held = new HeldWrites();

  private final Map<Reservation, WaitingWrite> reserved = new HashMap<>();

  /** The writes in line that have an idempotency key. Invariant: no set is empty. */
  private final Map<RequestId, Set<QueuedWrite>> copies = new HashMap<>();

  /** One for each key with a condition, of each {@link WaitingWrite}. */
  private int places;

  /** How many other writes are queued. */
  private int others;

  /**
   * The heap of the renewals and deletes among those. Only they count against their reserve: the
   * other held writes and the pending ones together can be far above the limit.
   */
  private long renewalBytes;

  private long arrivals;
  private long lastTicket;

  QueuedWrites(
      Store store,
      ClusterClock clock,
      LeaderLimits limits,
      PendingResponses responses,
      FlowControl<QueuedWrite> flow) {
    this.flow = flow;
    this.store = store;
    this.clock = clock;
    this.limits = limits;
    this.responses = responses;
    this.budget = responses.budget();
    this.lines = new WaitLines(store);
  }

  WaitLines lines() {
    return lines;
  }

  int places() {
    return places;
  }

  boolean isEmpty() {
    return deadlines.size() == 0;
  }

  boolean isFull() {
    return others >= limits.waitingWrites() || (others > 0 && budget.isFull(Account.HELD));
  }

  boolean anyHeld() {
    return !held.isEmpty();
  }

  KeyWaiters waiters(Key key, int limit) {
    List<QueuedWrite> all = lines.waitingFor(key);
    return new KeyWaiters(
        all.size(), all.stream().limit(limit).map(QueuedWrites::placeOf).toList());
  }

  private static KeyWaiters.Place placeOf(QueuedWrite write) {
    return new KeyWaiters.Place(write.request.waiter(), write.ticket / TICKETS_PER_MILLI);
  }

  /** Tickets follow the cluster time, so that they keep their order at the next leader. */
  long newTicket(long nowNanos) {
    lastTicket = Math.max(lastTicket + 1, clock.millis(nowNanos) * TICKETS_PER_MILLI);
    return lastTicket;
  }

  /**
   * Why a new write may not stay in the queue; null if it may. Call it before adding the write.
   * Waiters have limits of their own, or they could keep out the write that releases their lock.
   */
  @Nullable Refusal refusal(QueuedWrite write) {
    if (write instanceof WaitingWrite waiting
        && places + waiting.keys.size() > limits.queuedWrites()) {
      return tooMany("the writes that wait for their condition take " + places + " places");
    }
    if (!(write instanceof WaitingWrite) && others >= limits.waitingWrites()) {
      return tooMany(others + " writes wait for a leader, the log or their turn");
    }
    boolean fits =
        write instanceof WaitingWrite
            ? !budget.isFull(Account.WAITING)
            : responses.evictStuckFor(Account.HELD)
                || (write.request.isRenewalOrDelete() && renewalBytes <= budget.reserveBytes());
    return fits ? null : new Refusal(Refusal.Kind.TOO_MANY_WAITING, budget.describeFull());
  }

  private static Refusal tooMany(String cause) {
    return new Refusal(Refusal.Kind.TOO_MANY_WAITING, cause + ", and fill the queue");
  }

  private static Account accountOf(QueuedWrite write) {
    return write instanceof WaitingWrite ? Account.WAITING : Account.HELD;
  }

  /** As {@link HeldWrites#oldest}. */
  @Nullable QueuedWrite oldestHeld(Predicate<WriteRequest> test) {
    return held.oldest(test);
  }

  /** As {@link HeldWrites#blocks}. */
  boolean isBehindHeld(WriteRequest request) {
    return held.blocks(request);
  }

  /** The reserved place that this write returns to; null if there is none. */
  @Nullable WaitingWrite reservedFor(WaitingWrite write) {
    return reserved.get(reservationOf(write));
  }

  private static Reservation reservationOf(WaitingWrite write) {
    return new Reservation(write.ticket, write.keys.get(0));
  }

  /** The writes in line with the same idempotency key as this request. */
  Set<QueuedWrite> copiesOf(WriteRequest request) {
    WriteRequest.Idempotency idempotency = request.idempotency();
    return idempotency == null || copies.isEmpty()
        ? Set.of()
        : copies.getOrDefault(idempotency.id(), Set.of());
  }

  /** A write whose current state has ended; null if there is none. */
  @Nullable QueuedWrite due(long nowNanos) {
    return deadlines.due(nowNanos);
  }

  /** Ends the write's stay with a refusal. */
  void refuse(QueuedWrite write, Refusal refusal) {
    moveTo(write, State.ENDED);
    write.request.waiter().refused(refusal);
  }

  /** Makes the write wait for capacity. Nothing else moves a write to {@link State#THROTTLED}. */
  void throttle(QueuedWrite write, boolean urgent, long nowNanos) {
    moveTo(write, State.THROTTLED);
    write.place = flow.add(write, write.request, urgent, write.chargedBytes, nowNanos);
  }

  /** Every change of a write's state or deadline goes through here. */
  void moveTo(QueuedWrite write, State next) {
    Invariants.check(write.state != State.ENDED, "a write that has ended is not queued again");
    if (write.state == State.NEW) {
      write.arrival = ++arrivals;
    } else {
      leave(write);
    }
    write.state = next;
    boolean inLine = next == State.IN_LINE || next == State.RESERVED;
    if (inLine && write.line == null) {
      lines.add(write);
    } else if (!inLine && write.line != null) {
      lines.remove(write);
    }
    if (next != State.ENDED) {
      enter(write);
    }
  }

  private void enter(QueuedWrite write) {
    Invariants.check(write.deadline == null, "a queued write has one deadline");
    write.deadline = deadlines.add(write.deadlineNanos(), write);
    write.chargedBytes = write.heapBytes(store);
    count(write, 1);
    WriteRequest.Idempotency idempotency = write.request.idempotency();
    if (write.state == State.HELD) {
      held.add(write);
    } else if (write.state == State.RESERVED && write instanceof WaitingWrite waiting) {
      reserved.put(reservationOf(waiting), waiting);
    } else if (write.state == State.IN_LINE && idempotency != null) {
      copies.computeIfAbsent(idempotency.id(), first -> new LinkedHashSet<>(2)).add(write);
    }
  }

  private void leave(QueuedWrite write) {
    deadlines.remove(Objects.requireNonNull(write.deadline));
    write.deadline = null;
    count(write, -1);
    WriteRequest.Idempotency idempotency = write.request.idempotency();
    if (write.state == State.HELD) {
      held.remove(write);
    } else if (write.state == State.THROTTLED) {
      flow.remove(Objects.requireNonNull(write.place));
      write.place = null;
    } else if (write.state == State.RESERVED && write instanceof WaitingWrite waiting) {
      reserved.remove(reservationOf(waiting), waiting);
    } else if (idempotency != null) {
      removeCopy(idempotency.id(), write);
    }
  }

  private void count(QueuedWrite write, int sign) {
    budget.add(accountOf(write), sign * write.chargedBytes);
    if (write instanceof WaitingWrite waiting) {
      places += sign * waiting.keys.size();
    } else {
      others += sign;
      renewalBytes += write.request.isRenewalOrDelete() ? sign * write.chargedBytes : 0;
    }
    Invariants.check(places >= 0 && others >= 0, "a write frees only the places that it took");
  }

  private void removeCopy(RequestId id, QueuedWrite write) {
    Set<QueuedWrite> same = Objects.requireNonNull(copies.get(id));
    boolean removed = same.remove(write);
    Invariants.check(removed, "a queued write is in the index of its state");
    if (same.isEmpty()) {
      copies.remove(id);
    }
  }
}
