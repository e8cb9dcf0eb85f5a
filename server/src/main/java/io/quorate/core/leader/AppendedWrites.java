package io.quorate.core.leader;

import io.quorate.core.data.Attributes;
import io.quorate.core.data.Key;
import io.quorate.core.data.Mutation;
import io.quorate.core.data.Receipt;
import io.quorate.core.data.Refusal;
import io.quorate.core.state.Backlog;
import io.quorate.core.state.LeaderLimits;
import io.quorate.core.state.NodeState;
import io.quorate.core.store.Entry;
import io.quorate.core.store.Store;
import java.util.ArrayDeque;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * All writes to which a leader has assigned versions: in its store, in the backlog and, until they
 * have their quorum, pending. Counts acknowledgements and confirms writes.
 */
final class AppendedWrites {

  private final NodeState state;
  private final Store store;

  /** The node's backlog, which may also have writes of earlier epochs. */
  private final Backlog backlog;

  private final PendingWrites pending = new PendingWrites();
  private final UnmetConditions unmet;
  private final RepeatedWrites repeated = new RepeatedWrites();
  private Consumer<Mutation> confirmed = mutation -> {};
  private final Completions completions;
  private final LeaderLimits limits;

  /** Bit f is set if follower f counts. */
  private final long counting;

  /** Appended, but not known to be persisted on this node; oldest first. */
  private final ArrayDeque<Write> unpersisted = new ArrayDeque<>();

  private long persistedPosition;

  /** All versions that this leader assigns are above it. */
  private final long base;

  /** Whether what was taken over counts as confirmed. */
  private boolean serves;

  /** Begins to assign versions above all that the state has. */
  AppendedWrites(NodeState state, LeaderLimits limits, List<FollowerProgress> followers) {
    this.state = state;
    this.store = state.store();
    this.backlog = state.history().backlog();
    this.base = state.lastVersion();
    this.unmet = new UnmetConditions(store);
    this.completions = new Completions(followers.size());
    this.counting =
        followers.stream()
            .filter(follower -> follower.counts)
            .mapToLong(follower -> 1L << follower.follower)
            .sum();
    this.limits = limits;
  }

  /**
   * Whether each condition holds for the newest entry of its key. If one does not, the write is
   * refused once this entry, or a newer one, is confirmed.
   */
  boolean meets(WriteRequest asked) {
    for (int place = 1; place <= asked.changes().size(); place++) {
      if (!meets(asked, place)) {
        return false;
      }
    }
    return true;
  }

  private boolean meets(WriteRequest asked, int place) {
    Change change = asked.changes().get(place - 1);
    if (change.condition().isNone()) {
      return true;
    }
    Entry newest = store.newest(change.key());
    if (change.condition().holds(newest)) {
      return true;
    }
    if (newest == null || !isPending(newest)) {
      asked.waiter().refused(UnmetConditions.refusal(store, change.key()).at(place));
    } else {
      unmet.add(asked, place, newest.version());
    }
    return false;
  }

  private boolean isPending(Entry entry) {
    return entry.epoch() == epoch() && pending.covering(entry.version()) != null;
  }

  /**
   * Whether the request repeats an earlier write. Then it is answered, or waits for that write, and
   * must not be carried out.
   */
  boolean repeats(WriteRequest asked, Followers followers) {
    WriteRequest.Once once = asked.once();
    Mutation first = once == null ? null : store.receipts().find(once.id());
    Receipt receipt = first == null ? null : first.attributes().receipt();
    if (once == null || first == null || receipt == null) {
      return false;
    }
    boolean takenOver = first.epoch() != epoch();
    Write write = takenOver ? null : pending.get(first.version());
    if (!receipt.payload().equals(once.payload())) {
      asked.waiter().refused(Refusal.otherPayload(once.id(), first.revision()));
      return true;
    }
    boolean waits =
        write != null || (takenOver && repeated.lacksQuorum(first, followers, state.epochState()));
    if (waits && waiting() >= limits.waitingWrites()) {
      asked.waiter().refused(Admission.tooManyWait(waiting()));
      return true;
    }
    asked.waiter().repeats();
    if (write != null) {
      repeated.await(write, asked);
    } else if (waits) {
      repeated.awaitHolders(first, asked);
    } else {
      RepeatedWrites.answerConfirmed(first, followers.holding(first.version()), asked);
    }
    return true;
  }

  /** These followers hold all that was taken over: bit f is set for follower f. */
  void takenOverBy(long followers) {
    repeated.takenOverBy(followers);
  }

  /** Assigns the next versions to a write and appends it. */
  Write append(WriteRequest asked, long timeMillis) {
    List<Mutation> mutations = Mutations.of(asked, epoch(), backlog.last() + 1, timeMillis);
    Write write = new Write(mutations, asked.required(), asked.deadlineNanos(), asked.waiter());
    append(write);
    return write;
  }

  /**
   * Appends the delete of an expired value.
   *
   * @param required the quorum of the value's own write
   */
  Write appendExpiry(Key key, int required, long deadlineNanos) {
    var attributes = new Attributes(required, 0, true, 0, null, false);
    Mutation delete = new Mutation(key, null, epoch(), backlog.last() + 1, attributes);
    Write write = new Write(List.of(delete), required, deadlineNanos, Waiter.NOBODY);
    append(write);
    return write;
  }

  private void append(Write write) {
    state.append(write.mutations(), write.required());
    pending.add(write);
    write.appendedAt(state.disk().position());
    if (!write.isPersisted(persistedPosition)) {
      unpersisted.add(write);
    }
  }

  private long epoch() {
    return state.epochState().leadership().epoch();
  }

  /** Confirms the write if it waits for nothing any more. */
  void confirmWhenReady(Write write) {
    if (write.hasQuorum() && write.isPersisted(persistedPosition)) {
      confirm(write);
    }
  }

  /** This node's log is persisted through this position. */
  void onPersisted(long position) {
    persistedPosition = position;
    Write oldest = unpersisted.peek();
    while (oldest != null && oldest.isPersisted(position)) {
      unpersisted.remove();
      confirmWhenReady(oldest);
      oldest = unpersisted.peek();
    }
  }

  private void confirm(Write write) {
    pending.remove(write);
    List<Mutation> mutations = write.mutations();
    if (mutations.size() == 1) {
      store.confirm(mutations.get(0));
    } else {
      store.confirmTogether(mutations);
    }
    if (write.required() > 0) {
      completions.count(write.required(), write.completedBy());
    }
    write.confirm();
    repeated.onEnd(write, Waiter.Outcome.CONFIRMED);
    for (Mutation mutation : mutations) {
      unmet.onConfirmed(mutation);
      confirmed.accept(mutation);
    }
  }

  /** Calls the listener, from now on, with each mutation that is confirmed. */
  void onConfirmed(Consumer<Mutation> listener) {
    confirmed = listener;
  }

  /** Answers those whose deadline has passed. */
  void expire(long nowNanos) {
    pending.expire(nowNanos);
    unmet.expire(nowNanos);
    repeated.expire(nowNanos);
  }

  /** Answers everyone who waits: this node will not learn how their writes end. */
  void abandon() {
    pending.abandon();
    repeated.abandon();
    unmet.abandon("this node stopped leading before it was known whether the condition holds");
  }

  /** Counts the acknowledgement of a pending write, and confirms it if that was the last needed. */
  private void acknowledge(int follower, Write write) {
    if ((counting >> follower & 1) != 0) {
      write.acknowledge(follower);
      confirmWhenReady(write);
    }
  }

  /** Counts that the follower has acknowledged this version; no effect when it is not pending. */
  void acknowledge(int follower, long version) {
    Write write = pending.get(version);
    if (write != null) {
      acknowledge(follower, write);
    }
  }

  /** Counts that the follower has acknowledged all versions in (after, through]. */
  void acknowledgeBetween(int follower, long after, long through) {
    for (Write write : pending.between(after, through)) {
      acknowledge(follower, write);
    }
  }

  /**
   * Takes back a follower's acknowledgements of pending writes, because its process has changed.
   */
  void withdraw(int follower) {
    for (Write write : pending.between(0, Long.MAX_VALUE)) {
      write.withdraw(follower);
    }
  }

  NodeState state() {
    return state;
  }

  Store store() {
    return store;
  }

  Backlog backlog() {
    return backlog;
  }

  /** How many writes are still within their deadline and not answered. */
  int waiting() {
    return pending.waiting() + unmet.size() + repeated.size();
  }

  PendingWrites pending() {
    return pending;
  }

  Completions completions() {
    return completions;
  }

  long lastVersion() {
    return backlog.last();
  }

  /** Enough followers hold what was taken over: it counts as confirmed from now on. */
  void serve(long epoch) {
    serves = true;
    store.serve(epoch);
  }

  /** The confirmed version that other nodes may learn: 0 before this leader serves. */
  long announcedConfirmedVersion() {
    return serves ? confirmedVersion() : 0;
  }

  /** All versions through this one are confirmed. */
  long confirmedVersion() {
    Write oldest = pending.oldest();
    return oldest == null ? backlog.last() : oldest.firstVersion() - 1;
  }

  boolean hasConfirmed(long version) {
    return version <= backlog.last() && pending.covering(version) == null;
  }

  /**
   * The mutation of this version and the later ones of its write, while they are in the backlog;
   * else null.
   */
  @Nullable List<Mutation> kept(long version) {
    if (!backlog.holds(version)) {
      return null;
    }
    Write write = pending.covering(version);
    if (write != null) {
      return write.from(version);
    }
    Mutation first = backlog.get(version);
    return first == null ? null : backlog.write(first);
  }

  /**
   * The mutation that this leader appended with this version, while its write is pending or in the
   * backlog; else null.
   */
  @Nullable WriteView find(long version) {
    if (version <= base) {
      return null;
    }
    Write write = pending.covering(version);
    if (write != null) {
      return new WriteView(write.from(version).get(0), write.required(), false);
    }
    Mutation mutation = backlog.get(version);
    return mutation == null ? null : new WriteView(mutation, backlog.required(version), true);
  }
}
