package io.quorate.logging;

import org.jspecify.annotations.Nullable;

/**
 * The node that a thread works for, in a JVM whose nodes write to one log. Threads inherit the name
 * from their creator, which the values of an MDC do not.
 */
public final class ThreadNodeName {
  private static final ThreadLocal<String> NAME = new InheritableThreadLocal<>();

  private ThreadNodeName() {}

  /** Names the calling thread, and those that it creates from now on. */
  public static void set(String node) {
    NAME.set(node);
  }

  static @Nullable String get() {
    return NAME.get();
  }
}
