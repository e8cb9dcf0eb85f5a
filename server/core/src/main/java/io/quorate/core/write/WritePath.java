package io.quorate.core.write;

import io.quorate.core.data.Key;
import io.quorate.core.data.Mutation;
import io.quorate.core.handle.WritesHandle;
import io.quorate.core.kv.Expirer;
import io.quorate.core.kv.WaitingConditions;
import io.quorate.core.kv.WriteObserver;
import io.quorate.core.kv.WriteRequest;
import io.quorate.core.quorum.DefaultQuorum;
import io.quorate.core.replicate.Followers;
import io.quorate.core.replicate.ReplicatedWrites;
import io.quorate.core.replicate.Replicator;
import io.quorate.core.response.PendingResponses;
import io.quorate.core.view.LeaderLoad;
import io.quorate.core.view.LeaderStatus;
import io.quorate.core.view.WriteView;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The writes of one leadership; docs/internals/writes.md has the diagram. The {@link Proposer}
 * checks a request, {@link AppendedWrites} assigns its versions, the {@link Replicator} sends it,
 * the {@link Confirmer} makes it visible, and its response waits in {@link PendingResponses}.
 *
 * <p>Requests and expiry may be passed only while the leader serves.
 */
public final class WritePath implements WritesHandle {

  private final LeaderContext context;
  private final AppendedWrites writes;
  private final Confirmer confirmer;
  private final StuckWriteReleaser releaser;
  private final Retention retention;

  private final Replicator replicator;
  private final Proposer proposer;

  /** All versions that this leader assigns are above this one. */
  private final long startVersion;

  /**
   * @param replicatorOf creates the replicator of these writes
   */
  public WritePath(
      LeaderContext context, Function<ReplicatedWrites, Replicator> replicatorOf, long nowNanos) {
    this.context = context;
    this.startVersion = context.state().lastVersion();
    this.writes =
        new AppendedWrites(
            context.state(), context.followers().zones(), context.responses().budget());
    var defaultQuorum = new DefaultQuorum(context.state(), context.followers(), context.minimum());
    var priority = new DefaultWritePriority(defaultQuorum);
    this.confirmer =
        new Confirmer(
            writes,
            context.progress(),
            context.followers(),
            context.responses(),
            context.minimum(),
            priority);
    this.releaser = new StuckWriteReleaser(writes, confirmer, priority, defaultQuorum, context);
    this.retention = new Retention(writes, context.limits(), context.clock().millis(nowNanos));
    var source = new ReplicationSource(writes, confirmer, retention, context.progress());
    this.replicator = replicatorOf.apply(source);
    this.proposer = new Proposer(writes, confirmer, releaser, replicator, defaultQuorum, context);
  }

  public Replicator replicator() {
    return replicator;
  }

  @Override
  public Expirer expirer() {
    return proposer.expirer();
  }

  /** Puts or deletes keys. The waiter may get the outcome before this method returns. */
  public Proposal propose(WriteRequest request, long nowNanos) {
    return proposer.propose(request, nowNanos);
  }

  /** Whether the latest write that did not fit in the store would be refused again. */
  @Override
  public boolean isStoreStillFull() {
    return proposer.space().isStillFull();
  }

  /** Whether an earlier write has the request's idempotency key. */
  public boolean isRetry(WriteRequest request) {
    return proposer.isRetry(request);
  }

  /**
   * Sets the listener that is called with the key of each appended mutation. It returns true if a
   * write that depends on this one may follow in the same step, and then calls {@link
   * #sendHeldWrites}.
   */
  public void setAppendListener(Predicate<Key> listener) {
    writes.setAppendListener(listener);
  }

  /** Call this before the first write. */
  @Override
  public void setObserver(WriteObserver observer) {
    writes.setObserver(observer);
  }

  /** Lets a list find the waiting writes that must come between its items. */
  public void setWaitingConditions(WaitingConditions waiting) {
    proposer.lists().setWaitingConditions(waiting);
  }

  /** Sends the writes that the append listener has held back. */
  public void sendHeldWrites() {
    replicator.pumpAll();
  }

  /** This node's log is persisted through this position. */
  public void onPersisted(long position) {
    context.progress().onPersisted(position);
    confirmer.onPersisted();
  }

  /** Lets the pending writes wait for no more than the current minimum write quorum. */
  public void relaxToMinimum() {
    confirmer.relaxTo(context.minimum().enforced());
  }

  /** Releases stuck writes, and drops the receipts and tombstones that are no longer needed. */
  public void tick(long nowNanos) {
    Followers followers = context.followers();
    releaser.releaseStuck(context.minimum().enforced(), nowNanos);
    retention.forgetReceipts(context.clock().millis(nowNanos));
    if (proposer.space().isTakenBySnapshot()) {
      replicator.abandonSnapshotsThatHoldTombstones(nowNanos);
    }
    // Overdue deletes go first. Meanwhile, only the tombstones above the limits are collected.
    long collectable = expirer().hasBacklog() ? 0 : followers.minAcknowledged();
    retention.collectTombstones(collectable, followers::isNeededBySnapshot);
  }

  /** Ends the pending responses, because this node will never know their outcome. */
  public void abandon() {
    writes.abandon();
    context.responses().onLeadershipEnded();
  }

  /** Whether no response waits for a write that the streaming followers are going to confirm. */
  public boolean isDrained() {
    return confirmer.isDrained();
  }

  /** How many writes are pending, and have not timed out. A list counts as its items. */
  @Override
  public int unconfirmed() {
    return writes.pending().waiting() + writes.pending().furtherItems();
  }

  /**
   * The most followers that any pending write waits for; 0 if there is none. A write that requires
   * zones counts as waiting for all, because the fastest may share a zone. So does a recent stuck
   * write.
   */
  @Override
  public int largestQuorum() {
    if (writes.pending().mostZones() > 1 || confirmer.hasRecentStuckWrite()) {
      return context.followers().sizeWithLearner();
    }
    int largest = writes.pending().largestQuorum();
    return largest == 0 ? 0 : Math.max(largest, context.minimum().enforced());
  }

  /** Whether no pending write has {@code w=0}. */
  @Override
  public boolean everyWriteNeedsAFollower() {
    return writes.pending().countWithQuorum(0) == 0;
  }

  /** All versions through this one are visible. */
  public long confirmedVersion() {
    return writes.confirmedVersion();
  }

  public boolean isVisible(long version) {
    return version <= writes.lastVersion() && writes.pending().covering(version) == null;
  }

  /**
   * The mutation that this leader appended with this version, while its write is pending or in the
   * backlog; else null.
   */
  public @Nullable WriteView find(long version) {
    if (version <= startVersion) {
      return null;
    }
    Write write = writes.pending().covering(version);
    if (write != null) {
      return new WriteView(write.from(version).get(0), write.writeQuorum(), false);
    }
    Mutation mutation = writes.backlog().get(version);
    return mutation == null
        ? null
        : new WriteView(
            mutation, writes.backlog().required(version), confirmer.withoutQuorum(version) == null);
  }

  /**
   * How many confirmed writes with a quorum of {@code required}, 1 and up, had that quorum
   * completed by this follower. The sum over all followers is the number of all such writes,
   * including those confirmed after their response has timed out.
   */
  @Override
  public long completions(int required, int follower) {
    return confirmer.completions().of(required, follower);
  }

  @Override
  public LeaderStatus status() {
    PendingWrites pending = writes.pending();
    Write oldest = pending.oldest();
    return new LeaderStatus(
        context.followers().minAcknowledged(),
        oldest == null
            ? null
            : new LeaderStatus.Pending(
                oldest.last(), oldest.writeQuorum(), oldest.acknowledgements()),
        new LeaderLoad(
            pending.waiting() + context.responses().stuck(),
            pending.overdue(),
            pending.sizeBytes(),
            writes.backlog().sizeBytes()));
  }
}
