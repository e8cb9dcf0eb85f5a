package io.quorate.core.role;

import io.quorate.core.data.Key;
import io.quorate.core.data.Mutation;
import io.quorate.core.leader.Change;
import io.quorate.core.leader.Condition;
import io.quorate.core.leader.Waiter;
import io.quorate.core.leader.Write;
import io.quorate.core.leader.WriteRequest;
import io.quorate.core.state.Deadlines;
import io.quorate.core.store.EntityTags;
import io.quorate.core.store.Store;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A conditional write that waits until its conditions hold. Any thread may create one; from then on
 * it belongs to the {@link WaitQueue}.
 */
public final class WaitingWrite {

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

    /** The wait is over, and the request's waiter gets the outcome. */
    void onProposed(long nowNanos);

    /** The request has ended without an attempt, so its waiter is never called. */
    void onPollEnded();

    /** The keys of an abandoned write are deleted. Returns the waiter of that delete. */
    Waiter onRevoking();
  }

  enum State {
    NEW,
    QUEUED,
    /** The request has ended, and its place is kept for the next one. */
    RESERVED,
    /** Proposed or refused. */
    ENDED
  }

  private static final Condition ABSENT = new Condition(null, EntityTags.ANY);

  final WriteRequest request;
  final Options options;
  final Listener listener;

  /** The keys that have a condition. */
  final List<Key> keys;

  State state = State.NEW;
  long ticket;

  /** Orders writes with equal tickets. */
  long arrival;

  long arrivalNanos;
  long reservedUntilNanos;

  /** Invariant: set exactly while the write is queued or reserved. */
  Deadlines.@Nullable Handle deadline;

  /** Whether the client will never get the outcome. */
  boolean abandoned;

  /** Null until the write has a version and an outcome. */
  @Nullable Write applied;

  /**
   * @param request has at least one condition. Its deadline is ignored
   */
  public WaitingWrite(WriteRequest request, Options options, Listener listener) {
    this.request = request;
    this.options = options;
    this.listener = listener;
    this.keys =
        request.changes().stream()
            .filter(change -> !change.condition().isNone())
            .map(Change::key)
            .distinct()
            .toList();
  }

  /** When the current state ends, if the write is queued or reserved. */
  long deadlineNanos() {
    return state == State.RESERVED
        ? reservedUntilNanos
        : Math.min(options.endNanos(), options.pollEndNanos());
  }

  boolean conditionsHold(Store store) {
    List<Change> changes = request.changes();
    for (int i = 0; i < changes.size(); i++) {
      Condition condition = changes.get(i).condition();
      if (!condition.isNone() && !condition.holds(store.newest(changes.get(i).key()))) {
        return false;
      }
    }
    return true;
  }

  /**
   * Whether deletes can undo the write. With an idempotency key they must not: a retry would report
   * the write as applied, and its client would believe that it holds a lock.
   */
  boolean isRevocable() {
    return request.idempotency() == null
        && request.changes().stream()
            .filter(Change::writes)
            .allMatch(change -> change.value() != null && change.condition().equals(ABSENT));
  }

  /** Deletes the keys that this write created, unless one has been written since. */
  WriteRequest revocation(long nowNanos) {
    List<Change> deletes = new ArrayList<>();
    for (Mutation put : Objects.requireNonNull(applied).mutations()) {
      var unchanged = new Condition(new EntityTags(false, List.of(put.revision())), null);
      deletes.add(new Change(put.key(), null, unchanged, 0));
    }
    return new WriteRequest(
        deletes,
        null,
        request.writeQuorum(),
        /* skipsLog= */ false,
        nowNanos + options.timeoutNanos(),
        listener.onRevoking(),
        1);
  }
}
