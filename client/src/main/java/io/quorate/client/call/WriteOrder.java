package io.quorate.client.call;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Keeps one thread's writes of a key in order: each starts when the one before has ended.
 *
 * <p>Sending them in order would not be enough. An election can keep a write and lose an earlier
 * one, whose retry would then overwrite it.
 */
final class WriteOrder {
  /** A write's place in the order. The submitting thread creates it; the event loop uses it. */
  final class Entry {
    private final Task<?> task;

    /** Null for a barrier: a write that may touch any key. */
    private final @Nullable List<String> keys;

    private final List<Entry> successors = new ArrayList<>();
    private int predecessors;
    private boolean left;

    private Entry(Task<?> task, @Nullable List<String> keys) {
      this.task = task;
      this.keys = keys;
    }

    /** Returns whether the write may start now. Otherwise a later {@link #leave} releases it. */
    boolean enter() {
      follow(lastBarrier);
      if (keys == null) {
        lastOfKey.values().forEach(this::follow);
        lastOfKey.clear();
        lastBarrier = this;
      } else {
        for (String key : keys) {
          follow(lastOfKey.put(key, this));
        }
      }
      return predecessors == 0;
    }

    private void follow(@Nullable Entry earlier) {
      if (earlier != null && !earlier.equals(this)) {
        earlier.successors.add(this);
        predecessors++;
      }
    }

    /** Whether all earlier writes of the same keys have ended. */
    boolean isReleased() {
      return predecessors == 0;
    }

    /** The write that waits for this one, if neither is in any other order; else null. */
    @Nullable Task<?> soleSuccessor() {
      return successors.size() == 1 && successors.get(0).predecessors == 1
          ? successors.get(0).task
          : null;
    }

    /** The writes that wait for this one, directly or not. */
    Set<Task<?>> allSuccessors() {
      Set<Task<?>> found = new LinkedHashSet<>();
      Deque<Entry> unvisited = new ArrayDeque<>(successors);
      while (!unvisited.isEmpty()) {
        Entry next = unvisited.remove();
        if (found.add(next.task)) {
          unvisited.addAll(next.successors);
        }
      }
      return found;
    }

    /** Ends the write, and passes on those that have waited only for it. */
    void leave(long progressNanos, Consumer<Task<?>> released) {
      if (keys != null) {
        for (String key : keys) {
          lastOfKey.remove(key, this);
        }
      } else if (equals(lastBarrier)) {
        lastBarrier = null;
      }
      countAsEnded();
      for (Entry successor : successors) {
        successor.task.deferTimeout(progressNanos);
        if (--successor.predecessors == 0) {
          released.accept(successor.task);
        }
      }
      successors.clear();
    }

    /** Ends the write along with all others that have entered. Nothing is passed on. */
    void abort() {
      lastOfKey.clear();
      lastBarrier = null;
      countAsEnded();
    }

    private void countAsEnded() {
      if (!left) {
        left = true;
        open.decrementAndGet();
      }
    }
  }

  private final AtomicInteger open = new AtomicInteger();

  /** The newest open write of each key since the last barrier. */
  private final Map<String, Entry> lastOfKey = new HashMap<>();

  private @Nullable Entry lastBarrier;

  /** Whether all of the thread's writes have ended. */
  boolean isEmpty() {
    return open.get() == 0;
  }

  /** Gives a task the next place. Null stands for all keys. */
  void add(Task<?> task, @Nullable List<String> keys) {
    open.incrementAndGet();
    task.order = new Entry(task, keys);
  }
}
