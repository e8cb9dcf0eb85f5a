package io.quorate.bench.comparison;

import java.util.Collections;
import java.util.List;

/** Gives every row this verdict. A figure is the mean, between the lowest and the highest value. */
record FixedJudge(RowVerdict always) implements Judge {

  static ComparedRow row(String name, RowVerdict verdict, Readings first, Readings second) {
    return new ComparedRow(
        Subject.of("name", name).and("kind", "test"), new FixedJudge(verdict), first, second);
  }

  @Override
  public Estimate figure(List<Double> values) {
    Estimate.Interval range =
        new Estimate.Interval(Collections.min(values), Collections.max(values));
    return new Estimate(Estimate.mean(values), values.size() == 1 ? null : range);
  }

  @Override
  public RowVerdict verdict(Readings first, Readings second) {
    return always;
  }
}
