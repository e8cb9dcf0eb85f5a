package io.quorate.charts;

import java.util.Locale;

/** The names of the schema's enum constants, as written in files. */
final class Words {
  private Words() {}

  /** The constant's name in lower case. */
  static String of(Enum<?> constant) {
    return constant.name().toLowerCase(Locale.ROOT);
  }
}
