package io.quorate.bench.comparison;

import java.util.List;
import java.util.stream.Stream;

/**
 * What one side of a row has measured.
 *
 * @param values in the order of their measurement
 * @param failures the cause of each attempt that gave no value
 */
public record Readings(List<Double> values, List<String> failures) {
  public static final Readings NONE = new Readings(List.of(), List.of());

  public Readings {
    values = List.copyOf(values);
    failures = List.copyOf(failures);
  }

  public static Readings of(double value) {
    return new Readings(List.of(value), List.of());
  }

  public static Readings failure(String cause) {
    return new Readings(List.of(), List.of(cause));
  }

  Readings plus(Readings later) {
    return new Readings(
        Stream.concat(values.stream(), later.values.stream()).toList(),
        Stream.concat(failures.stream(), later.failures.stream()).toList());
  }

  public boolean failed() {
    return !failures.isEmpty();
  }

  /** A side with failures has no figure, because its slowest attempts may be the missing ones. */
  boolean hasFigure() {
    return !failed() && !values.isEmpty();
  }
}
