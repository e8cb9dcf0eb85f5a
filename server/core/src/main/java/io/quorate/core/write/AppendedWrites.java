package io.quorate.core.write;

import io.quorate.core.data.Invariants;
import io.quorate.core.data.Key;
import io.quorate.core.data.Mutation;
import io.quorate.core.data.Receipt;
import io.quorate.core.data.Revision;
import io.quorate.core.kv.Change;
import io.quorate.core.kv.Detachments;
import io.quorate.core.kv.Mutations;
import io.quorate.core.kv.Results;
import io.quorate.core.kv.WriteObserver;
import io.quorate.core.kv.WriteRequest;
import io.quorate.core.replicate.Zones;
import io.quorate.core.state.Backlog;
import io.quorate.core.state.NodeState;
import io.quorate.core.state.RequestBudget;
import io.quorate.core.state.RequestBudget.Account;
import io.quorate.core.store.Entry;
import io.quorate.core.store.Store;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The writes to which a leader has assigned versions. They are in the store and the backlog, and
 * pending until the {@link Confirmer} makes them visible.
 */
final class AppendedWrites {

  private final NodeState state;
  private final Store store;

  /** The node's backlog, which may also have writes of earlier epochs. */
  private final Backlog backlog;

  private final Zones zones;
  private final RequestBudget budget;
  private final PendingWrites pending = new PendingWrites();
  private final VisibilityOrder order;
  private final Barriers barriers;
  private final Detachments detachments;
  private Predicate<Key> appendListener = key -> false;
  private WriteObserver observer = WriteObserver.NONE;

  /** How many expired values the pending writes delete. */
  private int pendingExpiries;

  /** Assigns versions above the newest one in the state. */
  AppendedWrites(NodeState state, Zones zones, RequestBudget budget) {
    this.state = state;
    this.store = state.store();
    this.backlog = state.history().backlog();
    this.zones = zones;
    this.budget = budget;
    this.order = new VisibilityOrder(pending, store);
    this.detachments = new Detachments(store);
    this.barriers = new Barriers(state, pending, detachments);
  }

  /** Assigns the next versions to a resolved request, and appends it. */
  Write append(WriteRequest request, @Nullable Receipt receipt, Results results, long timeMillis) {
    List<Mutation> mutations =
        Mutations.of(request, receipt, epoch(), backlog.last() + 1, timeMillis);
    Write write = new Write(mutations, request.writeQuorum());
    write.requireZones(request.zones(), zones);
    append(write, request.changes(), results, request.skipsLog());
    observer.onAppended(request, mutations);
    return write;
  }

  /**
   * Appends the delete of expired values, as one write.
   *
   * @param lease the lease that they belong to, or the only key
   * @param required the delete's quorum
   */
  Write appendExpiry(Key lease, List<Key> keys, int required) {
    List<Mutation> deletes = Mutations.expiring(keys, required, epoch(), backlog.last() + 1);
    Write write = new Write(deletes, required);
    pendingExpiries += keys.size();
    List<Change> read = new ArrayList<>(Change.dependingOn(keys));
    read.addAll(Change.dependingOn(detachments.from(lease)));
    append(write, read, Results.NONE, false);
    observer.onExpired(deletes);
    return write;
  }

  private void append(Write write, List<Change> changes, Results results, boolean skipsLog) {
    Invariants.check(write.firstVersion() == backlog.last() + 1, "versions are consecutive");
    write.setReads(barriers.read(write, changes, results));
    detachments.onAppending(write.mutations(), write.writeQuorum());
    order.onAppending(write);
    write.batch = state.append(write.mutations(), write.writeQuorum());
    pending.add(write);
    barriers.onAppended(write);
    order.onAppended(write);
    write.chargedBytes = write.heapBytes(store);
    budget.add(Account.PENDING, write.chargedBytes);
    for (int i = 0; i < write.mutations().size(); i++) {
      write.awaitsSuccessor |= appendListener.test(write.mutations().get(i).key());
    }
    write.diskPosition = skipsLog ? 0 : state.disk().position();
  }

  /** Shows a pending write to confirmed reads, conditions and watches. */
  void makeVisible(Write write) {
    pending.remove(write);
    order.onVisible(write);
    budget.add(Account.PENDING, -write.chargedBytes);
    pendingExpiries -= write.isExpiry() ? write.mutations().size() : 0;
    Invariants.check(pendingExpiries >= 0, "a write becomes visible once");
    List<Mutation> mutations = write.mutations();
    if (write.batch != null) {
      store.confirmBatch(write.batch);
      write.batch = null;
    } else {
      for (int i = 0; i < mutations.size(); i++) {
        store.confirm(mutations.get(i));
      }
    }
    for (int i = 0; i < mutations.size(); i++) {
      detachments.onVisible(mutations.get(i));
    }
    observer.onVisible(mutations);
  }

  /** Returns the pending writes' share of the budget, because the leadership has ended. */
  void abandon() {
    for (Write write : pending.all()) {
      budget.add(Account.PENDING, -write.chargedBytes);
      write.chargedBytes = 0;
      observer.onAbandoned(write.mutations());
    }
  }

  void setAppendListener(Predicate<Key> listener) {
    appendListener = listener;
  }

  void setObserver(WriteObserver next) {
    observer = next;
  }

  private long epoch() {
    return state.epochState().leadership().epoch();
  }

  boolean isPending(Entry entry) {
    return entry.epoch() == epoch() && pending.covering(entry.version()) != null;
  }

  NodeState state() {
    return state;
  }

  Store store() {
    return store;
  }

  Detachments detachments() {
    return detachments;
  }

  Barriers barriers() {
    return barriers;
  }

  VisibilityOrder order() {
    return order;
  }

  PendingWrites pending() {
    return pending;
  }

  Backlog backlog() {
    return backlog;
  }

  int pendingExpiries() {
    return pendingExpiries;
  }

  long lastVersion() {
    return backlog.last();
  }

  /** The next write follows this revision. */
  Revision lastRevision() {
    return new Revision(epoch(), backlog.last());
  }

  /** All versions through this one are visible. */
  long confirmedVersion() {
    Write oldest = pending.oldest();
    return oldest == null ? backlog.last() : oldest.firstVersion() - 1;
  }

  /**
   * The mutation with this version and the rest of its write; null once the version has left the
   * backlog.
   */
  @Nullable List<Mutation> fromBacklog(long version) {
    if (!backlog.contains(version)) {
      return null;
    }
    Write write = pending.covering(version);
    if (write != null) {
      return write.from(version);
    }
    Mutation original = backlog.get(version);
    return original == null ? null : backlog.write(original);
  }
}
