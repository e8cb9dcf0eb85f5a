package io.quorate.bench.features;

import io.quorate.command.CommandException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The features, interfaces and variants that {@code --only} names. */
public final class Selection {
  private final List<String> names;

  private Selection(List<String> names) {
    this.names = names;
  }

  /** Parses names that are separated by commas. Null selects everything. */
  public static Selection parse(@Nullable String only) throws CommandException {
    List<String> known = new ArrayList<>();
    Stream.<Enum<?>[]>of(Feature.values(), Interface.values(), Variant.values())
        .flatMap(Arrays::stream)
        .forEach(constant -> known.add(id(constant)));
    List<String> names = only == null ? List.of() : List.of(only.split(",", -1));
    for (String name : names) {
      if (!known.contains(name)) {
        throw CommandException.badUsage(
            "--only: --features has no '" + name + "'; its names are " + String.join(", ", known));
      }
    }
    return new Selection(names);
  }

  /** The name in {@code --only}, in the table and for the drivers. */
  static String id(Enum<?> constant) {
    return constant.name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  /** The named constants of this type, or all of them if none is named. */
  <E extends Enum<E>> List<E> of(Class<E> type) {
    List<E> all = List.of(type.getEnumConstants());
    List<E> named = all.stream().filter(constant -> names.contains(id(constant))).toList();
    return named.isEmpty() ? all : named;
  }
}
