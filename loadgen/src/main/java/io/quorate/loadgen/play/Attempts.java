package io.quorate.loadgen.play;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Records which exercise was being done when. An attempt begins with the student's first action in
 * an exercise, and lasts until a reset or an action outside that exercise. Merely opening an
 * exercise neither begins nor ends an attempt. Thread-safe.
 */
final class Attempts {

  /**
   * The times from which the page derives an attempt's charts, on the clock of the recording.
   *
   * @param fromMs early enough for the latencies before the first action
   * @param shownMs the moment that the charts show
   * @param endMs the moment of the checker's verdict, which may count a lost write late
   */
  record Attempt(int exercise, long fromMs, long firstActionMs, long shownMs, long endMs) {

    /** Whether the charts need any events of this period. */
    boolean needs(long periodFromMs, long periodToMs) {
      return (periodFromMs <= firstActionMs && fromMs <= periodToMs)
          || (periodFromMs <= shownMs && Math.max(fromMs, shownMs - TIMELINE_MS) <= periodToMs)
          || (periodFromMs <= endMs && endMs - LEAD_MS <= periodToMs);
    }
  }

  private record Ongoing(int exercise, long firstActionMs, long lastActionMs) {}

  /** A little more than the period that the quorum chart measures. */
  private static final long LEAD_MS = Duration.ofSeconds(35).toMillis();

  /** Long enough for a full curve after the last action. */
  private static final long FOLLOWED_MS = Duration.ofSeconds(40).toMillis();

  /** The longest period that a timeline shows. */
  private static final long TIMELINE_MS = Duration.ofMinutes(10).toMillis();

  /** An exercise may have a reset between its two parts. */
  private static final int KEPT_PER_EXERCISE = 2;

  private final LongSupplier millisClock;

  /** Oldest first. */
  private final List<Attempt> ended = new ArrayList<>();

  private @Nullable Ongoing ongoing;

  /** The exercise to which the next action belongs. */
  private OptionalInt selected = OptionalInt.empty();

  /** A reset's own changes belong to no exercise. */
  private boolean isResetting;

  /**
   * No chart begins earlier. This is the end of the last reset until a page selects an exercise,
   * and then that moment, because the page's own chart omits the load of starting a browser.
   */
  private long earliestMs;

  private boolean awaitsPage = true;

  Attempts(LongSupplier millisClock) {
    this.millisClock = millisClock;
  }

  /** Notes the exercise that the student has turned to; empty for the playground without one. */
  synchronized void select(OptionalInt exercise) {
    selected = exercise;
    if (awaitsPage && ongoing == null) {
      earliestMs = millisClock.getAsLong();
    }
    awaitsPage = false;
  }

  /** Call this before the action's effects are recorded, so that no earlier attempt shows them. */
  synchronized void recordAction() {
    if (isResetting) {
      return;
    }
    long nowMs = millisClock.getAsLong();
    if (ongoing != null && selected.equals(OptionalInt.of(ongoing.exercise()))) {
      ongoing = new Ongoing(ongoing.exercise(), ongoing.firstActionMs(), nowMs);
      return;
    }
    endOngoing(nowMs - 1);
    if (selected.isPresent()) {
      int exercise = selected.getAsInt();
      List<Attempt> earlier = ended.stream().filter(one -> one.exercise() == exercise).toList();
      if (earlier.size() == KEPT_PER_EXERCISE) {
        ended.remove(earlier.get(0));
      }
      ongoing = new Ongoing(exercise, nowMs, nowMs);
    }
  }

  synchronized void beginReset() {
    endOngoing(millisClock.getAsLong() - 1);
    isResetting = true;
  }

  synchronized void endReset() {
    isResetting = false;
    earliestMs = millisClock.getAsLong();
    awaitsPage = true;
  }

  /** The last attempts at each exercise, oldest first. An ongoing attempt ends now. */
  synchronized List<Attempt> all() {
    List<Attempt> all = new ArrayList<>(ended);
    if (ongoing != null) {
      all.add(endingAt(ongoing, millisClock.getAsLong()));
    }
    return all;
  }

  private void endOngoing(long endMs) {
    if (ongoing != null) {
      ended.add(endingAt(ongoing, endMs));
      ongoing = null;
    }
  }

  private Attempt endingAt(Ongoing attempt, long endMs) {
    return new Attempt(
        attempt.exercise(),
        Math.max(earliestMs, attempt.firstActionMs() - LEAD_MS),
        attempt.firstActionMs(),
        Math.min(endMs, attempt.lastActionMs() + FOLLOWED_MS),
        endMs);
  }
}
