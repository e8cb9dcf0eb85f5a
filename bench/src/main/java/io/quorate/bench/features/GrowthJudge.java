package io.quorate.bench.features;

import io.quorate.bench.comparison.Estimate;
import io.quorate.bench.comparison.Judge;
import io.quorate.bench.comparison.Readings;
import io.quorate.bench.comparison.RowVerdict;
import java.util.Collections;
import java.util.List;

/** Judges the milliseconds of a feature's large size by those of its small size. */
final class GrowthJudge implements Judge {

  /** Ten times the input may take this many times as long, which allows for noise and caches. */
  private static final double MAX_GROWTH = 15;

  /** Below this, the scheduler and garbage collections decide the growth. */
  private static final double MIN_JUDGED_MILLIS = 20;

  /** The fastest turn, because a busy machine can only lengthen one. */
  @Override
  public Estimate figure(List<Double> millis) {
    return Estimate.of(Collections.min(millis));
  }

  @Override
  public RowVerdict verdict(Readings large, Readings small) {
    if (large.failed() || small.failed()) {
      return RowVerdict.FAILED;
    }
    boolean judged = figure(large.values()).value() >= MIN_JUDGED_MILLIS;
    return judged && ratio(large.values(), small.values()).value() > MAX_GROWTH
        ? RowVerdict.SUPERLINEAR
        : RowVerdict.MET;
  }
}
