package io.quorate.bench.builds;

import io.quorate.bench.comparison.Estimate;
import io.quorate.bench.comparison.Judge;
import io.quorate.bench.comparison.Readings;
import io.quorate.bench.comparison.RowVerdict;
import io.quorate.bench.tools.Samples;
import java.util.List;
import java.util.stream.IntStream;

/** Judges two builds that have one value for each round, measured at the same time. */
final class PairedJudge implements Judge {

  @Override
  public Estimate figure(List<Double> values) {
    return Estimate.of(new Samples(values).median());
  }

  /** The geometric mean of the rounds, so exchanging the builds gives exactly the reciprocal. */
  @Override
  public Estimate ratio(List<Double> own, List<Double> other) {
    List<Double> logarithms =
        IntStream.range(0, own.size())
            .mapToObj(round -> Math.log(own.get(round) / other.get(round)))
            .toList();
    double mean = Estimate.mean(logarithms);
    double margin = Estimate.margin(logarithms);
    if (Double.isInfinite(margin)) {
      return Estimate.of(Math.exp(mean));
    }
    return new Estimate(
        Math.exp(mean), new Estimate.Interval(Math.exp(mean - margin), Math.exp(mean + margin)));
  }

  @Override
  public RowVerdict verdict(Readings own, Readings other) {
    Estimate.Interval interval = ratio(own.values(), other.values()).interval();
    return interval != null && (interval.lower() > 1 || interval.upper() < 1)
        ? RowVerdict.DIFFERS
        : RowVerdict.NO_DIFFERENCE_SHOWN;
  }
}
