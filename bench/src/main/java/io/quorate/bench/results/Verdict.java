package io.quorate.bench.results;

import java.util.Locale;

/** How a figure compares with its targets. */
public enum Verdict {
  AIM_MET,
  MET,
  NOT_MET,

  /** Measured, and without a target. */
  REPORTED,

  /** Not measured, because a prerequisite is missing or the row was not requested. */
  SKIPPED,

  /** Not measured, because the measurement failed. */
  FAILED;

  /** The word in reports. */
  public String label() {
    return name().toLowerCase(Locale.ROOT).replace('_', ' ');
  }
}
