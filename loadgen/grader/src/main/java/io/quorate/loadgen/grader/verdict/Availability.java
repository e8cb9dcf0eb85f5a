package io.quorate.loadgen.grader.verdict;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import org.jspecify.annotations.Nullable;

/** Tells failures by chance from a store that fails writes whose quorum is in reach. */
public final class Availability {
  /** Failures are counted among this many of the last writes, so that early ones dilute nothing. */
  public static final int WINDOW = 40;

  /** More than the tenth that a store may fail by chance. */
  private static final int MIN_FAILING = 5;

  /** A store may also fail this many times as often as with all followers running. */
  private static final int USUAL_FACTOR = 3;

  /**
   * The first write that was not confirmed.
   *
   * @param confirmedBefore how many writes had been confirmed until then
   */
  public record Failure(String key, int confirmedBefore, long sentNanos, String response) {}

  private final int clients;
  private final Duration patience;
  private final int failing;

  /** Whether each of the last writes was confirmed, oldest first. At most {@link #WINDOW}. */
  private final Deque<Boolean> recent = new ArrayDeque<>();

  private int sent;
  private int confirmed;
  private int confirmedInARow;
  private int failedInARow;
  private long failingSinceNanos;
  private boolean stalled;
  private @Nullable Failure firstFailure;

  /**
   * Begins without writes.
   *
   * @param clients how many writes are sent at once
   * @param usualRate the share of the writes that have failed with all followers running
   * @param patience how long a write may take
   */
  public Availability(int clients, double usualRate, Duration patience) {
    this.clients = clients;
    this.patience = patience;
    failing =
        Math.min(WINDOW / 2, MIN_FAILING + (int) Math.ceil(USUAL_FACTOR * WINDOW * usualRate));
  }

  public void addConfirmed() {
    confirmed++;
    confirmedInARow++;
    failedInARow = 0;
    add(true);
  }

  public void addFailed(String key, long sentNanos, long endNanos, String response) {
    if (firstFailure == null) {
      firstFailure = new Failure(key, sent, sentNanos, response);
    }
    if (failedInARow == 0) {
      failingSinceNanos = sentNanos;
    }
    failedInARow++;
    confirmedInARow = 0;
    // Failures that each wait for a timeout would take minutes to fill the window. But one pause of
    // the machine fails the writes of all clients, so it takes more than those.
    if (failedInARow > clients && endNanos - failingSinceNanos > patience.toNanos()) {
      stalled = true;
    }
    add(false);
  }

  private void add(boolean isConfirmed) {
    sent++;
    recent.addLast(isConfirmed);
    if (recent.size() > WINDOW) {
      recent.removeFirst();
    }
  }

  public boolean isFailing() {
    return stalled || Collections.frequency(recent, false) >= failing;
  }

  public int confirmedInARow() {
    return confirmedInARow;
  }

  public boolean hasJustFailed() {
    return failedInARow > 0;
  }

  public int sent() {
    return sent;
  }

  int confirmed() {
    return confirmed;
  }

  public @Nullable Failure firstFailure() {
    return firstFailure;
  }
}
