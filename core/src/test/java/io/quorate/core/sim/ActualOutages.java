package io.quorate.core.sim;

import io.quorate.core.data.Disk;
import java.util.Arrays;

/**
 * The outages that one leadership has certainly had, judged by which processes ran and by the
 * leader's disk. All times are the leader's cluster time.
 */
final class ActualOutages {

  /** In place of the end of an outage. */
  static final long NEVER = 0;

  /** A leader must notice an interruption of this length, however late its messages are. */
  private static final long CERTAIN_MILLIS = 2 * Plan.LINK_TIMEOUT_NANOS / Plan.MILLI + 5;

  private final Ledger ledger;
  private final long servingMillis;

  /** Per node: its steps at the last observation, and when that number last grew. */
  private final long[] steps;

  private final long[] ranMillis;

  /** No default write can have been confirmed after this time. */
  private long writableMillis;

  // The latest interruption, and the newest version that was appended before it was certain.
  private long beganMillis;
  private long endedMillis = NEVER;
  private long coveredVersion;

  /** The newest version at the last observation. */
  private long appended;

  ActualOutages(Ledger ledger) {
    this.ledger = ledger;
    this.servingMillis = ledger.millis();
    this.writableMillis = servingMillis;
    this.steps = new long[ledger.known.length];
    this.ranMillis = new long[steps.length];
    Arrays.fill(ranMillis, servingMillis);
  }

  /**
   * @param stepsNow per node: how many steps it has run
   */
  void observe(long[] stepsNow) {
    long nowMillis = ledger.millis();
    if (nowMillis - writableMillis > CERTAIN_MILLIS) {
      beganMillis = writableMillis;
      endedMillis = nowMillis;
      coveredVersion = appended;
    }
    appended = ledger.appended();
    for (int node = 0; node < steps.length; node++) {
      if (stepsNow[node] != steps[node] || node == ledger.leader.index) {
        steps[node] = stepsNow[node];
        ranMillis[node] = nowMillis;
      }
    }
    if (!Disk.isExhausted(ledger.leader.node().state().disk())) {
      long[] sorted = ranMillis.clone();
      Arrays.sort(sorted);
      int followers =
          Math.min(
              ledger.leader.leader().minimum().defaultQuorum(), ledger.members.config().size() - 1);
      writableMillis = Math.max(writableMillis, sorted[sorted.length - 1 - followers]);
    }
  }

  long writableMillis() {
    return writableMillis;
  }

  /** Until when the last outage lasted that the value lived to see; or {@link #NEVER}. */
  long lastEndFor(ClientWrite value) {
    boolean inherited = value.ledger != ledger;
    if (endedMillis != NEVER
        && (inherited || value.revision.version() <= coveredVersion)
        && value.expiresAtMillis > beganMillis) {
      return endedMillis;
    }
    return inherited ? servingMillis : NEVER;
  }
}
