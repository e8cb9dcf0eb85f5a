package io.quorate.core.feed;

import io.quorate.core.data.Mutation;
import io.quorate.core.data.Revision;
import io.quorate.core.state.Deadlines;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * Readers that wait until this node has a version that they have seen elsewhere. Completing a wait
 * does not scan the other waiting readers. Owned by {@code Node}.
 */
public final class VersionWaits {

  /** One reader. */
  public final class Waiting {
    private final Revision revision;
    private final Consumer<VersionWaitOutcome> callback;
    private final Deadlines.Handle deadline;

    private Waiting(Revision revision, long deadlineNanos, Consumer<VersionWaitOutcome> callback) {
      this.revision = revision;
      this.callback = callback;
      this.deadline = deadlines.add(deadlineNanos, this);
    }

    /** Stops waiting without a callback. No effect after the callback. */
    public void cancel() {
      remove(this);
    }

    private void complete(VersionWaitOutcome outcome) {
      remove(this);
      callback.accept(outcome);
    }
  }

  private final int maxWaiters;
  private final TreeMap<Revision, Set<Waiting>> byRevision = new TreeMap<>();
  private final Deadlines<Waiting> deadlines = new Deadlines<>();

  public VersionWaits(int maxWaiters) {
    this.maxWaiters = maxWaiters;
  }

  public boolean isEmpty() {
    return byRevision.isEmpty();
  }

  public boolean isFull() {
    return deadlines.size() >= maxWaiters;
  }

  /** Registers a callback, which is called once unless the wait is cancelled. */
  public Waiting add(Revision revision, long deadlineNanos, Consumer<VersionWaitOutcome> callback) {
    Waiting waiting = new Waiting(revision, deadlineNanos, callback);
    byRevision.computeIfAbsent(revision, key -> new LinkedHashSet<>()).add(waiting);
    return waiting;
  }

  private void remove(Waiting waiting) {
    Set<Waiting> same = byRevision.get(waiting.revision);
    if (same != null && same.remove(waiting)) {
      deadlines.remove(waiting.deadline);
      if (same.isEmpty()) {
        byRevision.remove(waiting.revision);
      }
    }
  }

  /** The node has all versions through this one. */
  public void reached(Revision through) {
    Map.Entry<Revision, Set<Waiting>> first = byRevision.firstEntry();
    while (first != null && first.getKey().compareTo(through) <= 0) {
      completeAt(first.getKey());
      first = byRevision.firstEntry();
    }
  }

  /** The node leads, and this write is confirmed. */
  public void confirmed(Mutation mutation) {
    if (!isEmpty()) {
      completeAt(mutation.revision());
    }
  }

  /** Completes the waits for exactly this revision. */
  void completeAt(Revision revision) {
    Set<Waiting> same = byRevision.get(revision);
    while (same != null && !same.isEmpty()) {
      same.iterator().next().complete(VersionWaitOutcome.REACHED);
    }
  }

  /** Times out the waits whose deadline has passed; {@link Long#MAX_VALUE} times out all. */
  public void expire(long nowNanos) {
    for (Waiting due = deadlines.due(nowNanos); due != null; due = deadlines.due(nowNanos)) {
      due.complete(VersionWaitOutcome.TIMED_OUT);
    }
  }
}
