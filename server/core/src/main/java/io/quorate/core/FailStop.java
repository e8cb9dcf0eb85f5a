package io.quorate.core;

import io.quorate.core.role.NodeListener;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Surrounds each step of the core, which is any call that may change its state. A step that throws
 * may have stopped half way, so the exception is reported before a caller can swallow it, and no
 * later step runs.
 */
public final class FailStop {

  private final NodeListener listener;

  /** The exception of the first step that failed; null while none has. */
  private @Nullable Throwable failure;

  /** The number of steps on the call stack. */
  private int depth;

  FailStop(NodeListener listener) {
    this.listener = listener;
  }

  /** Runs a step. */
  public void run(Runnable step) {
    enter();
    try {
      step.run();
      exit();
    } catch (Throwable bug) {
      fail(bug);
      throw bug;
    }
  }

  /** Runs a step that has a result. */
  public <T extends @Nullable Object> T call(Supplier<T> step) {
    enter();
    try {
      T result = step.get();
      exit();
      return result;
    } catch (Throwable bug) {
      fail(bug);
      throw bug;
    }
  }

  /** Begins a step. Hot paths spell out {@link #run}, which saves allocating a lambda. */
  void enter() {
    if (failure != null) {
      throw new IllegalStateException("this node has stopped after an internal error", failure);
    }
    depth++;
  }

  void exit() {
    if (--depth == 0) {
      listener.onStepEnded();
    }
  }

  /** Stops the core for good. Only the first failure is reported. */
  public void fail(Throwable bug) {
    if (failure == null) {
      failure = bug;
      listener.onFailure(bug);
    }
  }

  /** Whether the caller is a callback of a step, and so has to postpone a step of its own. */
  public boolean isInStep() {
    return depth > 0 && failure == null;
  }
}
