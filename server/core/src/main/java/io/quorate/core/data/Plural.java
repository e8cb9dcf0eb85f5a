package io.quorate.core.data;

/** Counts in messages. */
public final class Plural {

  private Plural() {}

  /** Such as "1 follower" or "2 followers". */
  public static String of(long count, String noun) {
    return of(count, noun, noun + "s");
  }

  /** Such as "1 follower is" or "2 followers are". */
  public static String of(long count, String one, String several) {
    return count + " " + (count == 1 ? one : several);
  }
}
