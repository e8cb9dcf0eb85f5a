package io.quorate.core.state;

import io.quorate.core.data.Mutation;
import io.quorate.core.data.Revision;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * Readers that wait until this node has a version that they have seen elsewhere. It looks only at
 * the readers whose wait ends, however many wait. Owned by {@code Node}.
 */
public final class VersionWaits {

  /** One reader. */
  public final class Waiting {
    private final Revision token;
    private final Consumer<Reached> callback;
    private final Deadlines.Place place;

    private Waiting(Revision token, long deadlineNanos, Consumer<Reached> callback) {
      this.token = token;
      this.callback = callback;
      this.place = deadlines.add(deadlineNanos, this);
    }

    /** Stops waiting without a callback. No effect after the callback. */
    public void cancel() {
      remove(this);
    }

    private void tell(Reached reached) {
      remove(this);
      callback.accept(reached);
    }
  }

  private final int most;
  private final TreeMap<Revision, Set<Waiting>> byToken = new TreeMap<>();
  private final Deadlines<Waiting> deadlines = new Deadlines<>();

  public VersionWaits(int most) {
    this.most = most;
  }

  public boolean isEmpty() {
    return byToken.isEmpty();
  }

  public boolean isFull() {
    return deadlines.size() >= most;
  }

  /** Calls back once, unless it is cancelled. */
  public Waiting add(Revision token, long deadlineNanos, Consumer<Reached> callback) {
    Waiting waiting = new Waiting(token, deadlineNanos, callback);
    byToken.computeIfAbsent(token, key -> new LinkedHashSet<>()).add(waiting);
    return waiting;
  }

  private void remove(Waiting waiting) {
    Set<Waiting> same = byToken.get(waiting.token);
    if (same != null && same.remove(waiting)) {
      deadlines.remove(waiting.place);
      if (same.isEmpty()) {
        byToken.remove(waiting.token);
      }
    }
  }

  /** The node has all versions through this one. */
  public void reached(Revision through) {
    Map.Entry<Revision, Set<Waiting>> first = byToken.firstEntry();
    while (first != null && first.getKey().compareTo(through) <= 0) {
      there(first.getKey());
      first = byToken.firstEntry();
    }
  }

  /** The node leads, and this write is confirmed. */
  public void confirmed(Mutation mutation) {
    if (!isEmpty()) {
      there(mutation.revision());
    }
  }

  /** The node has this version. */
  void there(Revision token) {
    Set<Waiting> same = byToken.get(token);
    while (same != null && !same.isEmpty()) {
      same.iterator().next().tell(Reached.YES);
    }
  }

  /** Ends the waits whose deadline has passed; with {@link Long#MAX_VALUE} all of them. */
  public void expire(long nowNanos) {
    for (Waiting due = deadlines.due(nowNanos); due != null; due = deadlines.due(nowNanos)) {
      due.tell(Reached.NOT_IN_TIME);
    }
  }
}
