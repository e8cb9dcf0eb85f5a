package io.quorate.charts;

import java.util.Locale;

/** The names of the schema's enum constants, as written in files. */
public final class EnumNames {
  private EnumNames() {}

  /** The constant's name in lower case. */
  public static String of(Enum<?> constant) {
    return constant.name().toLowerCase(Locale.ROOT);
  }
}
