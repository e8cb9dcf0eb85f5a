package io.quorate.core.write;

import io.quorate.core.data.Mutation;
import io.quorate.core.data.Receipt;
import io.quorate.core.data.Refusal;
import io.quorate.core.kv.Deduplicator;
import io.quorate.core.kv.Results;
import io.quorate.core.kv.WriteRequest;
import io.quorate.core.kv.WriteResult;
import io.quorate.core.message.QuorumMarks;
import io.quorate.core.quorum.LeaderProgress;
import io.quorate.core.replicate.Followers;
import io.quorate.core.response.Evidence;
import io.quorate.core.response.PendingResponses;
import io.quorate.core.state.NodeState;
import io.quorate.core.state.RequestBudget.Account;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Responds to requests whose idempotency key matches an earlier write. A retry is never executed.
 * It succeeds once the original has had its quorum, and is in as many zones as the retry requests.
 */
final class Retries {

  private final NodeState state;
  private final Deduplicator deduplicator;
  private final Confirmer confirmer;
  private final LeaderProgress progress;
  private final Followers followers;
  private final PendingResponses responses;

  Retries(
      NodeState state,
      Deduplicator deduplicator,
      Confirmer confirmer,
      LeaderProgress progress,
      Followers followers,
      PendingResponses responses) {
    this.state = state;
    this.deduplicator = deduplicator;
    this.confirmer = confirmer;
    this.progress = progress;
    this.followers = followers;
    this.responses = responses;
  }

  /** The receipt-only mutation of an earlier write with the request's idempotency key, or null. */
  @Nullable Mutation original(WriteRequest request) {
    WriteRequest.Idempotency idempotency = request.idempotency();
    return idempotency == null ? null : deduplicator.original(idempotency.id());
  }

  /** Responds to a request that has this {@link #original}, now or later. */
  void respond(WriteRequest request, Mutation original) {
    WriteRequest.Idempotency idempotency = Objects.requireNonNull(request.idempotency());
    Receipt receipt = Objects.requireNonNull(original.attributes().receipt());
    if (!request.repeats(receipt)) {
      request.waiter().refused(Refusal.payloadMismatch(idempotency.id(), original.revision()));
      return;
    }
    Write write = isInherited(original) ? null : confirmer.withoutQuorum(original.version());
    var response = new RetryResponse(request, original, write, results(write, receipt));
    if (response.missing(null) != null && !hasCapacityFor(response)) {
      request.waiter().refused(responses.fullRefusal());
      return;
    }
    request.waiter().onDuplicate();
    responses.add(response);
  }

  private boolean hasCapacityFor(RetryResponse response) {
    return response.isStuck() ? !responses.isFull() : responses.evictStuckFor(Account.RESPONSES);
  }

  private boolean isInherited(Mutation original) {
    return original.epoch() != state.epochState().leadership().epoch();
  }

  /** What the original has read is known while it is pending, or a response to it is. */
  private Results results(@Nullable Write write, Receipt receipt) {
    if (write != null && write.state() == Write.State.PENDING) {
      return write.reads().results();
    }
    return write != null
            && responses.oldest(new Evidence.Quorum(write.version()))
                instanceof WriteResponse earlier
        ? earlier.results
        : Results.of(receipt);
  }

  private final class RetryResponse extends WriteResponse {

    private final Mutation original;

    /** Null if the original is inherited, or was confirmed before the retry arrived. */
    private final @Nullable Write write;

    private final int zones;

    /** The original is persisted on this node once its log is persisted through this position. */
    private final long diskPosition;

    RetryResponse(WriteRequest request, Mutation original, @Nullable Write write, Results results) {
      super(request, original.key(), results);
      this.original = original;
      this.write = write;
      this.zones = request.zones();
      // Only a write with w=0 can be confirmed before the leader has persisted it.
      this.diskPosition = original.attributes().required() == 0 ? state.disk().position() : 0;
    }

    @Override
    protected @Nullable Evidence missing(@Nullable Evidence arrived) {
      if (write != null && write.state() != Write.State.CONFIRMED) {
        return new Evidence.Quorum(write.version());
      }
      return hasHadQuorum() && hasZones() ? null : Evidence.Basic.COPIES;
    }

    /** An inherited write is visible, but only the {@link QuorumMarks} show its copies. */
    private boolean hasHadQuorum() {
      QuorumMarks marks = state.quorumEvidence().marks();
      return !isInherited(original)
          || marks.hasReached(original.revision(), original.attributes().required());
    }

    /** The original may have requested fewer zones, so only its current copies count. */
    private boolean hasZones() {
      return zones == 1 || (reachedZones() >= zones && progress.isPersisted(diskPosition));
    }

    private int reachedZones() {
      return zones == 1 ? 1 : followers.zones().spannedBy(followers.ackMaskOf(original.version()));
    }

    @Override
    WriteResult result() {
      if (write != null && (zones == 1 || write.state() != Write.State.CONFIRMED)) {
        return write.result(lastKey, results);
      }
      int required = original.attributes().required();
      int holders = Long.bitCount(followers.ackMaskOf(original.version()));
      return new WriteResult(
          lastKey,
          original.revision(),
          original.attributes().expiresAtMillis(),
          Objects.requireNonNull(original.attributes().receipt()).mutationCount(),
          required,
          hasHadQuorum() ? Math.max(holders, required) : holders,
          zones,
          reachedZones(),
          results);
    }

    @Override
    protected boolean isStuck() {
      return write == null || write.state() != Write.State.PENDING;
    }
  }
}
