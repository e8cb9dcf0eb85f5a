package io.quorate.loadgen.grader.verdict;

import io.quorate.charts.Audit;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * Counts the writes that fail while no fault is injected, and remembers a crash. Thread-safe,
 * because the load reports from the event loop.
 */
public final class StabilityCheck {
  /** A store may miss a quorum by chance, for at most one write in this many. */
  private static final int TOLERATED = 10;

  private static final int MIN_FAILURES = 5;

  /** Lone and concurrent writes are counted apart, so that neither dilutes the other's failures. */
  private static final class Tally {
    long writes;
    long failed;

    boolean isFailing() {
      return failed >= MIN_FAILURES && failed * TOLERATED > writes;
    }
  }

  private final Tally experiments = new Tally();
  private final Tally load = new Tally();
  private @Nullable String firstFailure;
  private @Nullable String crash;

  /**
   * Counts a write.
   *
   * @param failure the response; null if the write was confirmed
   */
  public synchronized void add(boolean ofLoad, @Nullable String failure) {
    Tally tally = ofLoad ? load : experiments;
    tally.writes++;
    if (failure != null) {
      tally.failed++;
      if (firstFailure == null) {
        firstFailure = failure;
      }
    }
  }

  /** Records what no longer responds. */
  public synchronized void crashed(String sentence) {
    if (crash == null) {
      crash = sentence;
    }
  }

  public synchronized boolean hasCrashed() {
    return crash != null;
  }

  /** The share of failed writes. One does not count, because the first after a start may fail. */
  public synchronized double failureRate() {
    long failed = experiments.failed + load.failed;
    return failed <= 1 ? 0 : (double) failed / (experiments.writes + load.writes);
  }

  public synchronized Audit.Verdict judge() {
    long writes = experiments.writes + load.writes;
    long failed = experiments.failed + load.failed;
    List<String> evidence =
        firstFailure == null ? List.of() : List.of("The first failed write got: " + firstFailure);
    if (crash != null) {
      return new Audit.Verdict(Audit.Outcome.FAIL, "crashed", crash, evidence);
    }
    if (experiments.isFailing() || load.isFailing()) {
      Tally tally = load.isFailing() ? load : experiments;
      return new Audit.Verdict(
          Audit.Outcome.FAIL,
          "writes_fail",
          String.format(
              Locale.ROOT,
              "%,d of %,d writes failed%s, although no node was stopped.",
              tally.failed,
              tally.writes,
              load.isFailing() ? " under load" : ""),
          evidence);
    }
    return new Audit.Verdict(
        Audit.Outcome.PASS,
        "stayed_up",
        String.format(Locale.ROOT, "It confirmed %,d of %,d writes.", writes - failed, writes),
        evidence);
  }
}
