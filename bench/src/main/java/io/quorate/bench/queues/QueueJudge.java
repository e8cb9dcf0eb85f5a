package io.quorate.bench.queues;

import io.quorate.bench.comparison.Estimate;
import io.quorate.bench.comparison.Judge;
import io.quorate.bench.comparison.Readings;
import io.quorate.bench.comparison.RowVerdict;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/** Judges the milliseconds of this build's calls by those of the other build, and by the limit. */
record QueueJudge(Call call, double earliestMillis) implements Judge {
  private static final double MAX_RATIO = 1.25;

  /** A shorter time of the other build counts as this long: the machine's scheduler decides it. */
  private static final double MIN_OTHER_MILLIS = 20;

  /** An earlier confirmation counts as this late, because a burst also needs CPU time. */
  private static final double MIN_BURST_MILLIS = 80;

  private static final int MAX_BATCHES = 10;

  /** Unlike a median, the mean does not jump where calls take either one fsync or two. */
  @Override
  public Estimate figure(List<Double> millis) {
    double mean = Estimate.mean(millis);
    double margin = margin(millis);
    return Double.isInfinite(margin)
        ? Estimate.of(mean)
        : new Estimate(mean, new Estimate.Interval(Math.max(0, mean - margin), mean + margin));
  }

  /** Consecutive calls wait in the same queue, so only the means of batches are independent. */
  private static double margin(List<Double> millis) {
    int count = Math.min(millis.size(), MAX_BATCHES);
    List<Double> batches = new ArrayList<>();
    for (int batch = 0; batch < count; batch++) {
      int from = batch * millis.size() / count;
      int to = (batch + 1) * millis.size() / count;
      batches.add(Estimate.mean(millis.subList(from, to)));
    }
    return Estimate.margin(batches);
  }

  @Override
  public RowVerdict verdict(Readings own, Readings other) {
    if (own.failed()) {
      return other.failed() && !call.isBurst() ? RowVerdict.BOTH_FAIL : RowVerdict.FAILS;
    }
    return Collections.min(List.of(againstOther(own, other), againstLimit(own)));
  }

  /** A build with failures sets no bound, because the times of its slowest calls are missing. */
  private static RowVerdict againstOther(Readings own, Readings other) {
    if (other.failed()) {
      return RowVerdict.MET;
    }
    double otherMillis = Math.max(Estimate.mean(other.values()), MIN_OTHER_MILLIS);
    return judge(own, otherMillis, margin(other.values()), RowVerdict.SLOWER);
  }

  private RowVerdict againstLimit(Readings own) {
    if (!call.isBurst()) {
      return RowVerdict.MET;
    }
    return judge(own, Math.max(earliestMillis, MIN_BURST_MILLIS), 0, RowVerdict.ABOVE_LIMIT);
  }

  private static RowVerdict judge(
      Readings own, double referenceMillis, double referenceMargin, RowVerdict tooSlow) {
    double excess = Estimate.mean(own.values()) - MAX_RATIO * referenceMillis;
    if (excess <= 0) {
      return RowVerdict.MET;
    }
    double noise = Math.hypot(margin(own.values()), MAX_RATIO * referenceMargin);
    return excess > noise ? tooSlow : RowVerdict.UNCLEAR;
  }
}
