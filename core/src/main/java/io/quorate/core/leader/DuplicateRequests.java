package io.quorate.core.leader;

import io.quorate.core.data.Mutation;
import io.quorate.core.message.QuorumMarks;
import io.quorate.core.state.Deadlines;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * Requests whose idempotency key matches an earlier write. A duplicate is never executed: it waits
 * for the original write and shares its outcome, unless its own deadline passes first.
 *
 * <p>If the original was inherited from an earlier epoch, the duplicate succeeds only once the
 * {@link QuorumMarks} show that the write has reached its quorum.
 */
final class DuplicateRequests {

  /** One waiting duplicate. */
  final class Duplicate {
    private final Write write;
    private final Waiter waiter;
    private final Deadlines.Handle deadline;

    Duplicate(Write write, WriteRequest request) {
      this.write = write;
      this.waiter = request.waiter();
      this.deadline = deadlines.add(request.deadlineNanos(), this);
    }
  }

  private final Deadlines<Duplicate> deadlines = new Deadlines<>();

  /** Inherited writes that have not reached their quorum. One duplicate waits for each. */
  private final Set<Write> inherited = new LinkedHashSet<>();

  /** The followers that currently hold all inherited writes: bit f is set for follower f. */
  private long priorEpochAckMask;

  private QuorumMarks marks = QuorumMarks.NONE;

  int size() {
    return deadlines.size();
  }

  /** Waits for a pending write. */
  void await(Write write, WriteRequest request) {
    write.addDuplicate(new Duplicate(write, request));
  }

  /** Completes a duplicate of a confirmed write. */
  static void completeConfirmed(Mutation original, long holders, WriteRequest request) {
    Write confirmed = write(original, request);
    confirmed.setAckMask(holders, true);
    request.waiter().completed(confirmed, Waiter.Outcome.CONFIRMED);
  }

  /** Whether an inherited write is not known to have reached its quorum. */
  boolean lacksQuorum(Mutation original) {
    return !marks.hasReached(original.revision(), original.attributes().required());
  }

  /** Waits until the inherited write reaches its quorum in this epoch. */
  void awaitAcknowledgements(Mutation original, WriteRequest request) {
    Write write = write(original, request);
    await(write, request);
    inherited.add(write);
    updateAcknowledgements(write);
  }

  private static Write write(Mutation original, WriteRequest request) {
    int required = original.attributes().required();
    return new Write(List.of(original), required, request.deadlineNanos(), Waiter.NONE);
  }

  /** Records which followers hold all inherited writes: bit f is set for follower f. */
  void updateInherited(long followers, QuorumMarks reached) {
    if (followers != priorEpochAckMask || !reached.equals(marks)) {
      priorEpochAckMask = followers;
      marks = reached;
      List.copyOf(inherited).forEach(this::updateAcknowledgements);
    }
  }

  private void updateAcknowledgements(Write write) {
    boolean held = !lacksQuorum(write.last());
    write.setAckMask(priorEpochAckMask, held);
    if (held) {
      onCompleted(write, Waiter.Outcome.CONFIRMED);
    }
  }

  /** Completes all duplicates of the write with its outcome. */
  void onCompleted(Write write, Waiter.Outcome outcome) {
    List<Duplicate> all = write.duplicates();
    if (!all.isEmpty()) {
      all.forEach(duplicate -> complete(duplicate, outcome));
    }
  }

  /** Times out the duplicates whose own deadline has passed. */
  void expire(long nowNanos) {
    Duplicate due = deadlines.due(nowNanos);
    while (due != null) {
      complete(due, Waiter.Outcome.UNCONFIRMED);
      due = deadlines.due(nowNanos);
    }
  }

  /** Notifies every waiter that the outcome is unknown. */
  void abandon() {
    Duplicate due = deadlines.due(Long.MAX_VALUE);
    while (due != null) {
      complete(due, Waiter.Outcome.UNKNOWN);
      due = deadlines.due(Long.MAX_VALUE);
    }
  }

  private void complete(Duplicate duplicate, Waiter.Outcome outcome) {
    deadlines.remove(duplicate.deadline);
    duplicate.write.removeDuplicate(duplicate);
    inherited.remove(duplicate.write);
    duplicate.waiter.completed(duplicate.write, outcome);
  }
}
