package io.quorate.charts;

import java.util.Locale;

/** The constants of the schema as words in files. */
final class Words {
  private Words() {}

  /** The constant as a word in lower case. */
  static String of(Enum<?> constant) {
    return constant.name().toLowerCase(Locale.ROOT);
  }
}
