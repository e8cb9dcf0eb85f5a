package io.quorate.bench.queues;

import java.util.Collections;
import java.util.List;

/** One call of one client under one condition and load, with both builds. */
record Cell(Cell.Subject subject, double earliestMillis, Timings own, Timings other) {
  private static final double MAX_RATIO = 1.25;

  /** A shorter time of the other build counts as this long: the machine's scheduler decides it. */
  private static final double MIN_OTHER_MILLIS = 20;

  /** An earlier confirmation counts as this late, because a burst also needs CPU time. */
  private static final double MIN_BURST_MILLIS = 80;

  record Subject(Condition condition, String load, Call call, String client) {}

  /** Adds the calls of another turn. */
  Cell plus(Cell later) {
    return new Cell(subject, earliestMillis, own.plus(later.own), other.plus(later.other));
  }

  CellVerdict verdict() {
    if (own.failed()) {
      return other.failed() && !subject.call().isBurst()
          ? CellVerdict.BOTH_FAIL
          : CellVerdict.FAILS;
    }
    return Collections.min(List.of(againstOther(), againstLimit()));
  }

  /** A build with failures sets no bound, because the times of its slowest calls are missing. */
  private CellVerdict againstOther() {
    if (other.failed()) {
      return CellVerdict.MET;
    }
    return judge(Math.max(other.mean(), MIN_OTHER_MILLIS), other.margin(), CellVerdict.SLOWER);
  }

  private CellVerdict againstLimit() {
    if (!subject.call().isBurst()) {
      return CellVerdict.MET;
    }
    return judge(Math.max(earliestMillis, MIN_BURST_MILLIS), 0, CellVerdict.ABOVE_LIMIT);
  }

  private CellVerdict judge(double referenceMillis, double referenceMargin, CellVerdict tooSlow) {
    double excess = own.mean() - MAX_RATIO * referenceMillis;
    if (excess <= 0) {
      return CellVerdict.MET;
    }
    double noise = Math.hypot(own.margin(), MAX_RATIO * referenceMargin);
    return excess > noise ? tooSlow : CellVerdict.UNCLEAR;
  }
}
