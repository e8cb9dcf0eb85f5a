package io.quorate.bench.comparison;

import java.util.List;

/** How the readings of a row become its figures and its verdict. */
public interface Judge {

  /** The figure of one side, which has at least one value. */
  Estimate figure(List<Double> values);

  /** The first side divided by the second. */
  default Estimate ratio(List<Double> first, List<Double> second) {
    return Estimate.of(figure(first).value() / figure(second).value());
  }

  RowVerdict verdict(Readings first, Readings second);
}
