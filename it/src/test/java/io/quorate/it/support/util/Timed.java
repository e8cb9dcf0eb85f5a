package io.quorate.it.support.util;

/** Prints how long something took, to show the effect of a fault. */
public final class Timed {

  private Timed() {}

  public static void run(String what, Runnable action) {
    long startNanos = System.nanoTime();
    action.run();
    System.out.println(what + ": " + (System.nanoTime() - startNanos) / 1_000_000 + " ms");
  }
}
