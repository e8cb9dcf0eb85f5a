package io.quorate.core.data;

/**
 * Assertions that also run in production. A violation is a bug in the core, and stops the node
 * before it can store or send a wrong result. Never assert what a client, a peer or a disk can
 * cause: those are expected failures, and so values.
 */
public final class Invariants {

  private Invariants() {}

  /**
   * Throws {@link IllegalStateException} unless the invariant holds.
   *
   * @param invariant what must be true, as a constant, so that a passing check allocates nothing
   */
  public static void check(boolean holds, String invariant) {
    if (!holds) {
      throw new IllegalStateException("invariant violated: " + invariant);
    }
  }
}
