package io.quorate.core.quorum;

import io.quorate.core.data.EpochState;
import io.quorate.core.data.Revision;
import io.quorate.core.store.OutageHistory;
import java.util.ArrayDeque;

/**
 * The latest outages, as one leadership counts them: one before each leadership that its state
 * descends from, one before itself, and its own interruptions.
 */
final class OutageLog {

  /** How many outages extend a value after it was written. */
  private static final int MAX_EXTENSIONS = 4;

  /**
   * For each outage, the newest revision written before its end; newest first. Invariant: there are
   * {@link #MAX_EXTENSIONS} + 1, so the last one precedes too many.
   */
  private final ArrayDeque<Revision> covered = new ArrayDeque<>();

  private long endedMillis = OutageHistory.ONGOING;
  private long writableMillis;

  /** Begins within the outage that this leadership is going to end. */
  OutageLog(EpochState entered) {
    covered.add(new Revision(entered.leadership().epoch(), 0));
    entered.ancestors().stream()
        .limit(MAX_EXTENSIONS)
        .forEach(ancestor -> covered.add(new Revision(ancestor.leadership().epoch(), 0)));
    while (covered.size() <= MAX_EXTENSIONS) {
      covered.add(Revision.NONE);
    }
  }

  boolean isOngoing() {
    return endedMillis == OutageHistory.ONGOING;
  }

  /** Begins or continues an outage, which covers the writes through this one. */
  void recordOutage(Revision newest) {
    if (isOngoing()) {
      covered.removeFirst();
    } else {
      covered.removeLast();
    }
    covered.addFirst(newest);
    endedMillis = OutageHistory.ONGOING;
  }

  void endOutage(long timeMillis) {
    endedMillis = timeMillis;
  }

  /** Writes were possible at this time. */
  void recordWritable(long timeMillis) {
    writableMillis = timeMillis;
  }

  OutageHistory history() {
    return new OutageHistory(writableMillis, endedMillis, covered.getLast(), covered.getFirst());
  }
}
