package io.quorate.charts;

/** A 95 % confidence interval, in the unit of its figure. */
public record Interval(double low, double high) {

  /** Refuses bounds in the wrong order. */
  public Interval {
    if (!(low <= high)) {
      throw new IllegalArgumentException("interval from " + low + " to " + high);
    }
  }

  public boolean overlaps(Interval other) {
    return low <= other.high && other.low <= high;
  }

  /** The interval in another unit. */
  public Interval times(double factor) {
    return new Interval(low * factor, high * factor);
  }
}
