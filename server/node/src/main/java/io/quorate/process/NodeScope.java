package io.quorate.process;

import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Consumer;

/**
 * Stands in for the process of a node that shares its JVM: it receives the node's fatal failures,
 * and releases what an exit would release. Threads inherit the scope from their creator.
 * Thread-safe.
 */
public final class NodeScope {
  private static final ThreadLocal<NodeScope> CURRENT = new InheritableThreadLocal<>();

  private final Consumer<Throwable> failureHandler;
  private final Queue<Runnable> cleanups = new ConcurrentLinkedQueue<>();

  public NodeScope(Consumer<Throwable> failureHandler) {
    this.failureHandler = failureHandler;
  }

  /** Puts the calling thread into this scope for the rest of its life. */
  public void enter() {
    CURRENT.set(this);
  }

  /** Runs the cleanup when the calling thread's scope closes; never if it has none. */
  public static void onClose(Runnable cleanup) {
    NodeScope scope = CURRENT.get();
    if (scope != null) {
      scope.cleanups.add(cleanup);
    }
  }

  static void fail(Throwable failure) {
    NodeScope scope = CURRENT.get();
    if (scope != null) {
      scope.failureHandler.accept(failure);
    }
  }

  /** Runs the cleanups in the order of their registration. */
  public void close() {
    for (Runnable cleanup = cleanups.poll(); cleanup != null; cleanup = cleanups.poll()) {
      cleanup.run();
    }
  }
}
