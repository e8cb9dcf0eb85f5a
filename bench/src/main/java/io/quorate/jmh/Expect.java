package io.quorate.jmh;

/**
 * Checks what a benchmark assumes about the code that it measures, during setup and teardown. A
 * benchmark that measures something else fails.
 */
public final class Expect {

  private Expect() {}

  /**
   * Checks that both are equal.
   *
   * @throws IllegalStateException when they are not
   */
  public static void equal(Object expected, Object found) {
    if (!expected.equals(found)) {
      throw new IllegalStateException("expected " + expected + ", found " + found);
    }
  }

  /**
   * Checks that the text begins as expected.
   *
   * @throws IllegalStateException when it does not
   */
  public static void startsWith(String expected, String found) {
    equal(expected, found.substring(0, Math.min(expected.length(), found.length())));
  }

  /**
   * Checks that the text ends as expected.
   *
   * @throws IllegalStateException when it does not
   */
  public static void endsWith(String expected, String found) {
    equal(expected, found.substring(Math.max(0, found.length() - expected.length())));
  }
}
