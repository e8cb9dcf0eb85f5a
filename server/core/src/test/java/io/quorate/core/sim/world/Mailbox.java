package io.quorate.core.sim.world;

import java.util.ArrayDeque;

/** The task queue of a simulated process. Tasks wait while the process is paused. */
public final class Mailbox {

  private final ArrayDeque<Runnable> waiting = new ArrayDeque<>();
  private boolean paused;

  void run(Runnable task) {
    if (paused) {
      waiting.add(task);
    } else {
      task.run();
    }
  }

  public boolean isPaused() {
    return paused;
  }

  public void pause() {
    paused = true;
  }

  /** Drops the waiting tasks when the process crashes. */
  void discard() {
    waiting.clear();
    paused = false;
  }

  /** Runs all waiting tasks at once. */
  public void resume() {
    paused = false;
    while (!waiting.isEmpty()) {
      waiting.remove().run();
    }
  }
}
