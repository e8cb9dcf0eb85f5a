package io.quorate.it;

/** Prints how long something took, to show the effect of a fault. */
final class Timed {

  private Timed() {}

  static void run(String what, Runnable action) {
    long startNanos = System.nanoTime();
    action.run();
    System.out.println(what + ": " + (System.nanoTime() - startNanos) / 1_000_000 + " ms");
  }
}
