package io.quorate.charts;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonValue;
import io.quorate.charts.json.Expect;
import java.util.List;

/** A 95 % confidence interval, in the unit of its figure. */
public record Interval(double low, double high) {

  /** Refuses bounds in the wrong order. */
  @JsonCreator(mode = JsonCreator.Mode.DISABLED)
  public Interval {
    Expect.that(low <= high, "", "a lower and an upper bound");
  }

  @JsonCreator(mode = JsonCreator.Mode.DELEGATING)
  static Interval of(List<Double> bounds) {
    Expect.that(bounds.size() == 2, "", "a lower and an upper bound");
    return new Interval(bounds.get(0), bounds.get(1));
  }

  @JsonValue
  List<Double> bounds() {
    return List.of(low, high);
  }

  public double middle() {
    return (low + high) / 2;
  }

  /** Half of the width. */
  public double margin() {
    return (high - low) / 2;
  }

  public boolean overlaps(Interval other) {
    return low <= other.high && other.low <= high;
  }

  public boolean contains(double value) {
    return low <= value && value <= high;
  }

  /** The interval in another unit. */
  public Interval times(double factor) {
    return new Interval(low * factor, high * factor);
  }
}
