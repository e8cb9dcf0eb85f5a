package io.quorate.core.queue;

import io.quorate.core.data.Key;
import io.quorate.core.data.Revision;
import io.quorate.core.kv.Change;
import io.quorate.core.kv.Condition;
import io.quorate.core.kv.Waiter;
import io.quorate.core.kv.WriteRequest;
import io.quorate.core.store.EntityTags;
import io.quorate.core.store.Store;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A conditional write that waits until its conditions hold. Any thread may create one; from then on
 * it belongs to the {@link WriteQueue}.
 */
public final class WaitingWrite extends QueuedWrite {

  /**
   * How a write waits.
   *
   * @param ticket the place that an earlier request of the same client had; 0 for the last place
   * @param endNanos when the write is tried for the last time
   * @param pollEndNanos when this request ends, if that is before {@code endNanos}
   * @param reserveNanos how long the place is then reserved for the client's next request
   * @param timeoutNanos how long the write waits for its quorum, and for a serving leader
   */
  public record Options(
      long ticket, long endNanos, long pollEndNanos, long reserveNanos, long timeoutNanos) {}

  /** Receives what the request's waiter does not. Must not call the node. */
  public interface Listener {

    /** The write has this place. Lower tickets go first, also at a later leader. */
    void onQueued(long ticket);

    /** The request has ended without an attempt, so its waiter is never called. */
    void onPollEnded();

    /**
     * The keys of an abandoned write are deleted, with this quorum. Returns the waiter of that
     * delete.
     */
    Waiter onRevoking(int writeQuorum);
  }

  private static final Condition ABSENT = new Condition(null, EntityTags.ANY);

  final Options options;
  final Listener listener;

  /** The keys that have a condition. */
  final List<Key> keys;

  long arrivalNanos;

  /** When the queue looks at the write next. */
  long dueNanos;

  /** Whether the client will never get the outcome. */
  boolean abandoned;

  /** Of the write's last mutation; null unless the write was appended. */
  @Nullable Revision appended;

  /**
   * @param request has at least one condition. Its deadline is ignored
   */
  public WaitingWrite(WriteRequest request, Options options, Listener listener) {
    super(request);
    this.options = options;
    this.listener = listener;
    this.keys = conditional().map(Change::key).distinct().toList();
    this.dueNanos = Math.min(options.endNanos(), options.pollEndNanos());
  }

  private Stream<Change> conditional() {
    return request.changes().stream().filter(change -> !change.condition().isNone());
  }

  @Override
  List<Requirement> requirements() {
    return conditional().map(change -> new Requirement(change.key(), change.condition())).toList();
  }

  @Override
  Set<Key> linkedKeys() {
    Set<Key> named = new HashSet<>();
    for (Change change : request.changes()) {
      named.add(change.key());
      named.add(Objects.requireNonNullElse(change.lease(), change.key()));
    }
    return named.size() > 1 ? named : Set.of();
  }

  @Override
  long deadlineNanos() {
    return dueNanos;
  }

  /** The timeout begins when the write's turn comes. */
  @Override
  WriteRequest attempt(Waiter waiter, long nowNanos) {
    return request.withWaiter(waiter, nowNanos + options.timeoutNanos());
  }

  /**
   * Whether the client is gone, and deletes can undo the write. With an idempotency key they must
   * not: a retry would report the write as applied, and its client would believe that it holds a
   * lock.
   */
  boolean mustBeRevoked() {
    return abandoned
        && appended != null
        && request.idempotency() == null
        && request.changes().stream()
            .filter(Change::writes)
            .allMatch(change -> change.value() != null && change.condition().equals(ABSENT));
  }

  /** Deletes the keys that this write created, unless one has been written since. */
  WriteRequest revocation(int writeQuorum, long nowNanos) {
    Revision last = Objects.requireNonNull(appended);
    List<Change> puts = request.writes();
    List<Change> deletes = new ArrayList<>();
    long version = last.version() - puts.size();
    for (Change put : puts) {
      var created = new EntityTags(false, List.of(new Revision(last.epoch(), ++version)));
      deletes.add(new Change(put.key(), null, new Condition(created, null), 0));
    }
    return new WriteRequest(
        deletes,
        null,
        writeQuorum,
        /* skipsLog= */ false,
        nowNanos + options.timeoutNanos(),
        listener.onRevoking(writeQuorum),
        1,
        null);
  }

  /** The heap that the write retains before it is queued. */
  public long requestBytes(Store store) {
    return request.heapBytes(store);
  }
}
