package io.quorate.bench;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.quorate.bench.tools.WrkReport;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * How throughput and latency change with one quantity while the others stay the same.
 *
 * @param name the base name of the curve's files
 * @param quantity the varied quantity, with its unit
 * @param fixed the fixed parameters, as text
 */
record ScalingCurve(
    String name, @JsonProperty("grows") String quantity, String fixed, List<Point> points) {

  /**
   * The two operations at one value.
   *
   * @param get null if not measured
   * @param put null if not measured
   * @param problem why something was not measured, or null
   */
  record Point(
      long at, @Nullable WrkReport get, @Nullable WrkReport put, @Nullable String problem) {}

  /** Whether a point could not be measured. */
  boolean isBroken() {
    return problems().findAny().isPresent();
  }

  /** Why points were not measured. */
  Stream<String> problems() {
    return points.stream().map(Point::problem).filter(Objects::nonNull);
  }
}
