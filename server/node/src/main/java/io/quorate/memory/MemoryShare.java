package io.quorate.memory;

/** The part of its JVM's memory from which a node derives its limits. Thread-safe. */
public final class MemoryShare {
  private static volatile int nodes = 1;

  private MemoryShare() {}

  /** Gives each node of this JVM an equal share. Call this before any configuration is read. */
  public static void divideAmong(int count) {
    nodes = count;
  }

  /** One node's part of a limit that applies to the whole JVM. */
  public static long of(long bytes) {
    return bytes / nodes;
  }

  /** One node's part of the maximum heap. */
  public static long heapBytes() {
    return of(Runtime.getRuntime().maxMemory());
  }
}
