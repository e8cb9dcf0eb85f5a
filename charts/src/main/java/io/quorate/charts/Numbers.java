package io.quorate.charts;

import java.math.BigDecimal;
import java.util.Locale;

/** Formats numbers for people. */
public final class Numbers {
  public static final double US_PER_MS = 1000;

  private Numbers() {}

  /** Microseconds as milliseconds with three decimals. */
  public static String ms(double us) {
    return fixed(us / US_PER_MS, 3);
  }

  /** Microseconds as milliseconds with their sign. */
  public static String signedMs(double us) {
    String text = ms(us);
    return text.startsWith("-") ? text : "+" + text;
  }

  public static String fixed(double number, int decimals) {
    return String.format(Locale.ROOT, "%." + decimals + "f", number);
  }

  /** As few digits as possible, without an exponent. */
  public static String plain(double number) {
    BigDecimal stripped = BigDecimal.valueOf(number).stripTrailingZeros();
    return (stripped.scale() < 0 ? stripped.setScale(0) : stripped).toPlainString();
  }

  /** Rounded to an integer, in groups of three digits. */
  public static String grouped(double number) {
    return String.format(Locale.ROOT, "%,.0f", number);
  }

  /** Such as "1 key" or "2 keys". */
  public static String count(int number, String noun) {
    return grouped(number) + " " + noun + (number == 1 ? "" : "s");
  }

  public static String percent(double share) {
    return fixed(100 * share, 1) + " %";
  }

  public static double toMs(double us) {
    return us / US_PER_MS;
  }

  /** Two decimals below 10, one below 100, else none. */
  public static String brief(double number) {
    return fixed(number, number < 10 ? 2 : number < 100 ? 1 : 0);
  }

  /** Microseconds as {@link #brief} milliseconds. */
  public static String briefMs(double us) {
    return brief(toMs(us));
  }
}
