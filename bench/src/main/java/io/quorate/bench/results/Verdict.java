package io.quorate.bench.results;

/** How a figure compares with its targets. */
public enum Verdict {
  AIM_MET("aim met"),
  MET("met"),
  NOT_MET("not met"),

  /** Measured, and without a target. */
  REPORTED("reported"),

  /** Not measured, because a prerequisite is missing or the row was not requested. */
  SKIPPED("skipped"),

  /** Not measured, because the measurement failed. */
  FAILED("failed");

  private final String label;

  Verdict(String word) {
    this.label = word;
  }

  /** The word in reports. */
  public String label() {
    return label;
  }
}
