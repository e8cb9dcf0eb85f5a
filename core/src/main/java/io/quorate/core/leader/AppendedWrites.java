package io.quorate.core.leader;

import io.quorate.core.data.Key;
import io.quorate.core.data.Mutation;
import io.quorate.core.data.Receipt;
import io.quorate.core.data.Refusal;
import io.quorate.core.state.Backlog;
import io.quorate.core.state.LeaderLimits;
import io.quorate.core.state.NodeState;
import io.quorate.core.store.Entry;
import io.quorate.core.store.Store;
import io.quorate.core.view.WriteView;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The writes to which a leader has assigned versions. They are in the store and the backlog, and
 * pending until they reach their quorum. Counts acknowledgements and confirms writes.
 */
final class AppendedWrites {

  private final NodeState state;
  private final Store store;

  /** The node's backlog, which may also have writes of earlier epochs. */
  private final Backlog backlog;

  private final PendingWrites pending = new PendingWrites();
  private final UnderReplicatedWrites underReplicated = new UnderReplicatedWrites();
  private final VisibilityOrder order = new VisibilityOrder(pending);
  private final Barriers barriers;
  private final Detachments detachments;
  private final UnmetConditions unmet;
  private final Deduplicator deduplicator;
  private final DuplicateRequests duplicates = new DuplicateRequests();
  private Consumer<Mutation> confirmListener = mutation -> {};
  private Predicate<Key> appendListener = key -> false;
  private final QuorumCompletionCounts completions;
  private final LeaderLimits limits;
  private final Zones zones;

  /** Bit f is set if follower f is a voter. */
  private final long voterMask;

  /** Writes that are appended but not yet persisted on this node, oldest first. */
  private final ArrayDeque<Write> unpersisted = new ArrayDeque<>();

  private long persistedPosition;

  /** An upper bound of {@link Write#minimum} over the pending writes. */
  private int awaitedMinimum;

  /** How many expired values the pending writes delete. */
  private int pendingExpiries;

  /** All versions that this leader assigns are above this one. */
  private final long startVersion;

  /** Whether the writes inherited from earlier epochs are confirmed. */
  private boolean serving;

  /** Assigns versions above the newest one in the state. */
  AppendedWrites(
      NodeState state, LeaderLimits limits, List<FollowerProgress> followers, String zone) {
    this.zones = new Zones(state, followers, zone);
    this.state = state;
    this.store = state.store();
    this.backlog = state.history().backlog();
    this.startVersion = state.lastVersion();
    this.detachments = new Detachments(store);
    this.barriers = new Barriers(state, pending, detachments);
    this.unmet = new UnmetConditions(store);
    this.deduplicator = new Deduplicator(state);
    this.completions = new QuorumCompletionCounts(followers.size());
    this.voterMask =
        followers.stream()
            .filter(follower -> follower.voter)
            .mapToLong(follower -> 1L << follower.index)
            .sum();
    this.limits = limits;
  }

  /**
   * Whether each change can be applied to the newest entry of its key. If one cannot, the write is
   * refused as soon as that is certain.
   */
  boolean checkConditions(WriteRequest request) {
    for (int changeNumber = 1; changeNumber <= request.changes().size(); changeNumber++) {
      if (!checkConditions(request, changeNumber)) {
        return false;
      }
    }
    return true;
  }

  private boolean checkConditions(WriteRequest request, int changeNumber) {
    Change change = request.changes().get(changeNumber - 1);
    if (!change.reads()) {
      return true;
    }
    Entry newest = store.newest(change.key());
    Refusal refusal = change.refusal(newest);
    if (refusal == null) {
      return true;
    }
    if (newest == null || !isPending(newest)) {
      request.waiter().refused(refusal.forChange(change.reportedNumber(changeNumber)));
    } else {
      unmet.add(request, changeNumber, newest.version(), refusal);
    }
    return false;
  }

  private boolean isPending(Entry entry) {
    return entry.epoch() == epoch() && pending.covering(entry.version()) != null;
  }

  /**
   * Handles the request if it duplicates an earlier write: completes it, or lets it wait for that
   * write.
   *
   * @return true for a duplicate, which must not be executed
   */
  boolean handleDuplicate(WriteRequest request, Followers followers) {
    WriteRequest.Idempotency idempotency = request.idempotency();
    Mutation original = idempotency == null ? null : deduplicator.original(idempotency.id());
    Receipt receipt = original == null ? null : original.attributes().receipt();
    if (idempotency == null || original == null || receipt == null) {
      return false;
    }
    boolean inherited = original.epoch() != epoch();
    Write write = inherited ? null : withoutQuorum(original.version());
    if (!receipt.fingerprint().equals(idempotency.fingerprint())) {
      request.waiter().refused(Refusal.payloadMismatch(idempotency.id(), original.revision()));
      return true;
    }
    boolean waits = write != null || (inherited && duplicates.lacksQuorum(original));
    if (waits && waiting() >= limits.waitingWrites()) {
      request.waiter().refused(Admission.tooManyWaiting(waiting()));
      return true;
    }
    request.waiter().onDuplicate();
    if (write != null) {
      duplicates.await(write, request);
    } else if (waits) {
      duplicates.awaitAcknowledgements(original, request);
    } else {
      DuplicateRequests.completeConfirmed(
          original, followers.ackMaskOf(original.version()), request);
    }
    return true;
  }

  /** The write that contains this version, if it has not reached its quorum. */
  private @Nullable Write withoutQuorum(long version) {
    Write write = pending.covering(version);
    return write != null ? write : underReplicated.covering(version);
  }

  /** Records which followers hold all inherited writes: bit f is set for follower f. */
  void updateInherited(long followers) {
    duplicates.updateInherited(followers, state.quorumEvidence().marks());
  }

  /**
   * Assigns the next versions to a write and appends it.
   *
   * @param minimum the minimum write quorum, which a write with a smaller quorum other than 0 also
   *     waits for
   */
  Write append(WriteRequest request, Results results, int minimum, long timeMillis) {
    Receipt receipt = deduplicator.receipt(request, timeMillis);
    List<Mutation> mutations =
        Mutations.of(request, receipt, epoch(), backlog.last() + 1, timeMillis);
    Write write =
        new Write(mutations, request.writeQuorum(), request.deadlineNanos(), request.waiter());
    if (write.writeQuorum() > 0 && write.writeQuorum() < minimum) {
      write.minimum = (byte) minimum;
      awaitedMinimum = Math.max(awaitedMinimum, minimum);
    }
    write.requireZones(request.zones(), zones);
    append(write, request.changes(), results, request.skipsLog());
    return write;
  }

  /**
   * Appends the delete of expired values, as one write.
   *
   * @param lease the lease that they belong to, or the only key
   * @param required the delete's quorum
   */
  Write appendExpiry(Key lease, List<Key> keys, int required, long deadlineNanos) {
    List<Mutation> deletes = Mutations.expiring(keys, required, epoch(), backlog.last() + 1);
    Write write = new Write(deletes, required, deadlineNanos, Waiter.NONE);
    pendingExpiries += keys.size();
    List<Change> read = new ArrayList<>(Change.dependingOn(keys));
    read.addAll(Change.dependingOn(detachments.from(lease)));
    append(write, read, Results.NONE, false);
    return write;
  }

  private void append(Write write, List<Change> changes, Results results, boolean skipsLog) {
    write.setReads(barriers.read(write, changes, results));
    detachments.onAppending(write);
    state.append(write.mutations(), write.writeQuorum());
    pending.add(write);
    barriers.onAppended(write);
    order.onAppended(write);
    for (int i = 0; i < write.mutations().size(); i++) {
      write.isHandover |= appendListener.test(write.mutations().get(i).key());
    }
    write.appendedAt(skipsLog ? 0 : state.disk().position());
    if (!write.isPersisted(persistedPosition)) {
      unpersisted.add(write);
    }
  }

  private long epoch() {
    return state.epochState().leadership().epoch();
  }

  /** Confirms the write if it is ready, and then the writes that waited for it. */
  void confirmWhenReady(Write write) {
    tryConfirm(write);
    confirmUnblocked();
  }

  private void confirmUnblocked() {
    for (Write next = order.nextUnblocked(); next != null; next = order.nextUnblocked()) {
      tryConfirm(next);
    }
  }

  private void tryConfirm(Write write) {
    boolean ready = write.hasQuorum() && write.isPersisted(persistedPosition) && write.hasMinimum();
    if (ready && isNextInOrder(write)) {
      confirm(write);
    }
  }

  /** Whether the write is still pending, and need not wait for another. */
  private boolean isNextInOrder(Write write) {
    return pending.get(write.version()) != null && order.admit(write);
  }

  /** Lets the pending writes wait for no more than this minimum write quorum, or their own. */
  void relaxTo(int minimum) {
    if (minimum >= awaitedMinimum) {
      return;
    }
    awaitedMinimum = minimum;
    for (Write write : pending.between(0, Long.MAX_VALUE)) {
      if (write.minimum > minimum) {
        write.minimum = (byte) minimum;
        confirmWhenReady(write);
      }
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

  boolean isPersisted(long position) {
    return position <= persistedPosition;
  }

  private void confirm(Write write) {
    makeVisible(write);
    complete(write);
  }

  /** Shows the write to confirmed reads, conditions and watches. */
  private void makeVisible(Write write) {
    pending.remove(write);
    order.onVisible(write);
    pendingExpiries -= write.isExpiry() ? write.mutations().size() : 0;
    List<Mutation> mutations = write.mutations();
    if (mutations.size() == 1) {
      store.confirm(mutations.get(0));
    } else {
      store.confirmBatch(mutations);
    }
    for (Mutation mutation : mutations) {
      detachments.onVisible(mutation);
      unmet.onConfirmed(mutation);
      confirmListener.accept(mutation);
    }
  }

  /** Reports that the write has reached its quorum. */
  private void complete(Write write) {
    if (write.writeQuorum() > 0) {
      completions.count(write.writeQuorum(), write.decidingFollower());
    }
    write.confirm();
    duplicates.onCompleted(write, Waiter.Outcome.CONFIRMED);
  }

  /**
   * Makes the timed-out writes visible that cannot reach their quorum now, and that every later
   * leader would inherit.
   *
   * @param streamingMask bit f is set if follower f is a streaming voter
   * @param minimum the minimum write quorum
   */
  void releaseStuck(long streamingMask, int minimum) {
    int streaming = Long.bitCount(streamingMask);
    if (pending.overdue() == 0
        || (pending.largestQuorum() <= streaming && !pending.anyRequiresZones())) {
      return;
    }
    int streamingZones = zones.spannedBy(streamingMask);
    for (Write write : pending.between(0, Long.MAX_VALUE)) {
      boolean stuck =
          write.isOverdue()
              && (write.writeQuorum() > streaming || write.requiredZones() > streamingZones)
              && isNextInOrder(write);
      if (stuck && write.acknowledgements() >= minimum && write.isPersisted(persistedPosition)) {
        makeVisible(write);
        underReplicated.add(write);
        confirmUnblocked();
      }
    }
  }

  /** Sets the listener that is called with each confirmed mutation. */
  void onConfirmed(Consumer<Mutation> listener) {
    confirmListener = listener;
  }

  void setAppendListener(Predicate<Key> listener) {
    appendListener = listener;
  }

  /** Times out the requests whose deadline has passed. */
  void expire(long nowNanos) {
    pending.expire(nowNanos);
    unmet.expire(nowNanos);
    duplicates.expire(nowNanos);
  }

  /** Completes every waiting request, because this node will never know the outcome. */
  void abandon() {
    pending.abandon();
    duplicates.abandon();
    unmet.abandon("this node stopped leading before it was known whether the condition holds");
  }

  /** Counts a voter's acknowledgement, and confirms the write if that completes its quorum. */
  private void acknowledge(int follower, Write write) {
    if (isVoter(follower)) {
      write.acknowledge(follower);
      confirmWhenReady(write);
    }
  }

  /** Counts the follower's acknowledgement of this version, if the version is pending. */
  void acknowledge(int follower, long version) {
    Write write = pending.get(version);
    if (write != null) {
      acknowledge(follower, write);
    } else {
      acknowledgeUnderReplicated(follower, version - 1, version);
    }
  }

  /** Counts the follower's acknowledgement of all versions in (after, through]. */
  void acknowledgeBetween(int follower, long after, long through) {
    for (Write write : pending.between(after, through)) {
      acknowledge(follower, write);
    }
    acknowledgeUnderReplicated(follower, after, through);
  }

  private void acknowledgeUnderReplicated(int follower, long after, long through) {
    if (underReplicated.size() == 0 || !isVoter(follower)) {
      return;
    }
    for (Write write : underReplicated.between(after, through)) {
      write.acknowledge(follower);
      if (write.hasQuorum()) {
        underReplicated.remove(write);
        complete(write);
      }
    }
  }

  private boolean isVoter(int follower) {
    return (voterMask >> follower & 1) != 0;
  }

  /** Withdraws a follower's acknowledgements of pending writes, because its process has changed. */
  void withdraw(int follower) {
    for (Write write : pending.between(0, Long.MAX_VALUE)) {
      write.withdraw(follower);
    }
    underReplicated.between(0, Long.MAX_VALUE).forEach(write -> write.withdraw(follower));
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

  /** The memory of what the pending writes have read. */
  long readBytes() {
    return order.readBytes();
  }

  Zones zones() {
    return zones;
  }

  Deduplicator deduplicator() {
    return deduplicator;
  }

  Backlog backlog() {
    return backlog;
  }

  /** How many requests are still waiting within their deadline. */
  int waiting() {
    return pending.waiting() + unmet.size() + duplicates.size();
  }

  int underReplicated() {
    return underReplicated.size();
  }

  int pendingExpiries() {
    return pendingExpiries;
  }

  boolean isServing() {
    return serving;
  }

  PendingWrites pending() {
    return pending;
  }

  QuorumCompletionCounts completions() {
    return completions;
  }

  long lastVersion() {
    return backlog.last();
  }

  /** Enough followers hold the inherited writes, which are confirmed from now on. */
  void startServing(long epoch) {
    serving = true;
    store.setLeaderEpoch(epoch);
  }

  /** The confirmed version to send to other nodes: 0 until this leader serves. */
  long announcedConfirmedVersion() {
    return serving ? confirmedVersion() : 0;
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

  /**
   * The mutation that this leader appended with this version, while its write is pending or in the
   * backlog; else null.
   */
  @Nullable WriteView find(long version) {
    if (version <= startVersion) {
      return null;
    }
    Write write = pending.covering(version);
    if (write != null) {
      return new WriteView(write.from(version).get(0), write.writeQuorum(), false);
    }
    Mutation mutation = backlog.get(version);
    return mutation == null
        ? null
        : new WriteView(
            mutation, backlog.required(version), underReplicated.covering(version) == null);
  }
}
