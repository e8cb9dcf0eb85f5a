package io.quorate.bench.comparison;

import java.util.Locale;

/** What the readings of a row show, from worst to best. */
public enum RowVerdict {
  /** The row could not be measured, which fails the command. */
  FAILED,

  /** A call failed, and none of the other build did. A failed burst always counts. */
  FAILS,

  /** This build took too long, compared with the other. */
  SLOWER,

  /** A burst took too long, compared with its earliest confirmation. */
  ABOVE_LIMIT,

  /** The time grows faster than the input. */
  SUPERLINEAR,

  /** The mean is too high, but by less than noise can explain. */
  UNCLEAR,

  BOTH_FAIL,

  /** The ratio's interval excludes one. */
  DIFFERS,

  NO_DIFFERENCE_SHOWN,
  MET;

  /** Whether a cold compiler or a busy machine may be the cause, so that more turns can help. */
  boolean isInDoubt() {
    return this == UNCLEAR || this == SUPERLINEAR;
  }

  String label() {
    return name().toLowerCase(Locale.ROOT).replace('_', ' ');
  }
}
