package io.quorate.core.write;

import io.quorate.core.data.Key;
import io.quorate.core.data.Mutation;
import io.quorate.core.data.Receipt;
import io.quorate.core.data.Refusal;
import io.quorate.core.kv.Change;
import io.quorate.core.kv.Deduplicator;
import io.quorate.core.kv.Expirer;
import io.quorate.core.kv.Leases;
import io.quorate.core.kv.Renewals;
import io.quorate.core.kv.Results;
import io.quorate.core.kv.WriteLists;
import io.quorate.core.kv.WriteRequest;
import io.quorate.core.quorum.DefaultQuorum;
import io.quorate.core.quorum.MinimumQuorum;
import io.quorate.core.quorum.QuorumContact;
import io.quorate.core.replicate.Followers;
import io.quorate.core.replicate.Replicator;
import io.quorate.core.response.PendingResponses;
import io.quorate.core.state.ClusterClock;
import io.quorate.core.state.NodeState;
import io.quorate.core.store.Entry;
import io.quorate.core.store.Store;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Checks a request against the newest entries of its keys, and appends it or refuses it. Nothing
 * changes in between, because one thread does both.
 */
final class Proposer {

  private final NodeState state;
  private final Store store;
  private final ClusterClock clock;
  private final AppendedWrites writes;
  private final Confirmer confirmer;
  private final StuckWriteReleaser releaser;
  private final Admission admission;
  private final Retries retries;
  private final Deduplicator deduplicator;
  private final Leases leases;
  private final WriteLists lists;
  private final Expirer expirer;
  private final MinimumQuorum minimum;
  private final QuorumContact contact;
  private final Replicator replicator;
  private final Followers followers;
  private final DefaultQuorum defaultQuorum;
  private final PendingResponses responses;

  Proposer(
      AppendedWrites writes,
      Confirmer confirmer,
      StuckWriteReleaser releaser,
      Replicator replicator,
      DefaultQuorum defaultQuorum,
      LeaderContext context) {
    this.state = context.state();
    this.store = state.store();
    this.clock = context.clock();
    this.writes = writes;
    this.confirmer = confirmer;
    this.releaser = releaser;
    this.minimum = context.minimum();
    this.contact = context.contact();
    this.replicator = replicator;
    this.followers = context.followers();
    this.defaultQuorum = defaultQuorum;
    this.responses = context.responses();
    this.admission = new Admission(confirmer, defaultQuorum, context);
    this.deduplicator = new Deduplicator(state);
    this.retries =
        new Retries(
            state, deduplicator, confirmer, context.progress(), context.followers(), responses);
    this.leases = new Leases(store, writes.detachments());
    this.lists = new WriteLists(store, writes.detachments(), context.limits().storeBytes());
    this.expirer =
        new Expirer(store, writes.detachments(), clock, context.limits(), new ExpiryWrites());
  }

  Expirer expirer() {
    return expirer;
  }

  WriteLists lists() {
    return lists;
  }

  StoreSpace space() {
    return admission.space();
  }

  boolean isRetry(WriteRequest request) {
    return retries.original(request) != null;
  }

  Proposal propose(WriteRequest request, long nowNanos) {
    Mutation original = retries.original(request);
    if (original != null) {
      request.waiter().onProposed(nowNanos);
      retries.respond(request, original);
      return Proposal.NOT_APPENDED;
    }
    boolean attaches = Leases.attaches(request);
    if (attaches || request.anyChange(change -> change.reads() || change.ttlMillis() != 0)) {
      clock.countSleep(nowNanos);
    }
    if (responses.isFull() && !exceedsDefault(request)) {
      releaser.makeCapacity();
    }
    long timeMillis = clock.millis(nowNanos);
    WriteRequest resolved = resolve(request, timeMillis);
    long resolvedAt = writes.lastVersion();
    Refusal refusal = deduplicator.refusal(resolved, timeMillis);
    if (refusal == null) {
      refusal = admission.refusal(resolved, nowNanos);
    }
    if (refusal == null) {
      refusal = expirer.deleteBeforeConditions(resolved, nowNanos);
    }
    if (refusal != null) {
      return refuse(request, refusal, nowNanos);
    }
    if (writes.lastVersion() != resolvedAt) {
      resolved = resolve(request, timeMillis); // an expired counter starts again at 0
    }
    if (refuseUnmetCondition(resolved, nowNanos)) {
      return Proposal.NOT_APPENDED;
    }
    return leases.concern(resolved)
        ? appendWithLeases(resolved, timeMillis, nowNanos)
        : append(resolved, timeMillis, nowNanos);
  }

  private boolean exceedsDefault(WriteRequest request) {
    return defaultQuorum.isLessThan(request.writeQuorum(), request.zones());
  }

  private WriteRequest resolve(WriteRequest request, long timeMillis) {
    WriteRequest selected =
        request.isList() ? lists.select(request, writes.lastRevision()) : request;
    return Leases.requireLeases(Renewals.keepGrace(selected.resolve(store, timeMillis), store));
  }

  /** Refuses the request if a change cannot be applied to the newest entry of its key. */
  private boolean refuseUnmetCondition(WriteRequest request, long nowNanos) {
    for (int i = 0; i < request.changes().size(); i++) {
      Change change = request.changes().get(i);
      Entry newest = change.reads() ? store.newest(change.key()) : null;
      Refusal refusal = change.reads() ? change.refusal(newest) : null;
      if (refusal != null) {
        HeldRefusal.Cause cause =
            newest != null && writes.isPending(newest)
                ? new HeldRefusal.Cause(change.withoutValue(), newest.version())
                : null;
        refuseOnceCertain(
            request, refusal.forChange(change.reportedNumber(i + 1)), cause, nowNanos);
        return true;
      }
    }
    return false;
  }

  private Proposal refuse(WriteRequest request, Refusal refusal, long nowNanos) {
    if (refusal.equals(Refusal.LOG_BUSY)) {
      return Proposal.DEFERRED;
    }
    refuseOnceCertain(request, refusal, null, nowNanos);
    return Proposal.NOT_APPENDED;
  }

  private void refuseOnceCertain(
      WriteRequest request, Refusal refusal, HeldRefusal.@Nullable Cause cause, long nowNanos) {
    request.waiter().onProposed(nowNanos);
    boolean needsReadLease = refusal.reportsState() && !contact.holdsReadLease(nowNanos);
    responses.add(
        new HeldRefusal(request, refusal, cause, needsReadLease, store, writes.pending()));
    Write awaited = cause == null ? null : writes.pending().covering(cause.seenVersion());
    if (awaited != null && !exceedsDefault(request)) {
      confirmer.hurry(awaited);
    }
  }

  private Proposal appendWithLeases(WriteRequest resolved, long timeMillis, long nowNanos) {
    Refusal refusal = leases.refusal(resolved);
    if (refusal == null) {
      WriteRequest expanded = leases.expand(resolved);
      refusal = admission.checkCapacity(expanded);
      if (refusal == null) {
        return append(expanded, timeMillis, nowNanos);
      }
    }
    return refuse(resolved, refusal, nowNanos);
  }

  private Proposal append(WriteRequest resolved, long timeMillis, long nowNanos) {
    Results results = Results.NONE;
    if (resolved.hasResults()) {
      results = Results.of(resolved, store::newest);
      Refusal tooLarge = results.checkSize();
      if (tooLarge != null) {
        return refuse(resolved, tooLarge, nowNanos);
      }
    }
    resolved.waiter().onProposed(nowNanos);
    minimum.lowerFor(resolved.writeQuorum(), nowNanos);
    Receipt receipt = deduplicator.receipt(resolved, results, timeMillis);
    Write write = writes.append(resolved, receipt, results, timeMillis);
    replicate(write);
    responses.add(new FirstResponse(resolved, write, writes.pending()));
    expirer.onClientWrite(nowNanos);
    return Proposal.APPENDED;
  }

  private void replicate(Write write) {
    replicator.replicate(write.mutations(), write.reads(), write.awaitsSuccessor);
    confirmer.onAppended(write, minimum.enforced());
  }

  /** The deletes of expired values take the same path as a client's write, but have no response. */
  private final class ExpiryWrites implements Expirer.Deletes {

    @Override
    public int pendingKeys() {
      return writes.pendingExpiries();
    }

    @Override
    public boolean areFollowersWithin(int versions, long nowNanos) {
      long acknowledged = followers.ackMaskOf(writes.lastVersion() - versions);
      return (followers.connectedMask(nowNanos) & ~acknowledged) == 0;
    }

    @Override
    public @Nullable Refusal append(Key lease, List<Key> keys, long nowNanos) {
      int required = 0;
      for (Key key : keys) {
        required = Math.max(required, quorumFor(Objects.requireNonNull(store.newest(key))));
      }
      Refusal refusal = admission.refusal(keys.size(), required, nowNanos);
      if (refusal == null) {
        replicate(writes.appendExpiry(lease, keys, required));
      }
      return refusal;
    }

    private int quorumFor(Entry value) {
      // A value from a single node's backup has a quorum of 0, although its write was promised.
      boolean restored = value.epoch() < state.clusterIdentity().get().firstEpoch();
      return value.required() == 0 && !restored ? 0 : minimum.reachableQuorum(value.required());
    }
  }
}
