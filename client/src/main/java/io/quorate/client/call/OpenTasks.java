package io.quorate.client.call;

import org.jspecify.annotations.Nullable;

/**
 * The tasks for whose results the event loop is responsible. They are linked through their own
 * fields, so that no operation allocates or can fail halfway. Confined to the event loop.
 */
final class OpenTasks {
  private @Nullable Task<?> newest;

  /** Null if there is no task. */
  @Nullable Task<?> newest() {
    return newest;
  }

  void add(Task<?> task) {
    task.older = newest;
    if (newest != null) {
      newest.newer = task;
    }
    newest = task;
  }

  /** The task must be in the list. */
  void remove(Task<?> task) {
    if (task.older != null) {
      task.older.newer = task.newer;
    }
    if (task.newer != null) {
      task.newer.older = task.older;
    } else {
      newest = task.older;
    }
    task.older = null;
    task.newer = null;
  }

  /**
   * Whether a task was already overdue at the previous call. One call proves nothing: after a pause
   * of the process, the task's own timer may be next in line.
   */
  boolean hasLostTask() {
    long now = System.nanoTime();
    for (Task<?> task = newest; task != null; task = task.older) {
      boolean overdue = task.isOverdue(now);
      if (overdue && task.wasOverdue) {
        return true;
      }
      task.wasOverdue = overdue;
    }
    return false;
  }
}
