package io.quorate.log;

/** A promise of the log was not kept. */
final class LogInvariantViolation extends AssertionError {

  private static final long serialVersionUID = 1;

  /** The promises of the log. */
  enum Invariant {
    /** A start finds everything that was reported as persisted. */
    PERSISTED_IS_KEPT,
    /** A start finds a prefix of the appended records, and nothing else. */
    A_PREFIX,
    /** A start replays at most one snapshot, head first, and then the log. */
    REPLAY_ORDER,
    /** Only bit rot makes a start fail. */
    STARTS,
    /** After bit rot, a start loses at most the last write, or fails. */
    BIT_ROT_IS_DETECTED,
    /** After a clean stop or an idle second, a start loses not even the last write, or fails. */
    SEALED_IS_KEPT,
    /** A sealed log has no work until more is appended. */
    IDLE_LOG_RESTS,
    /** After a failure nothing more is reported as persisted. */
    FAILURE_IS_FINAL,
    /** The log fails only after a write or an fsync has failed. */
    FAILS_ONLY_AFTER_A_FAULT,
    /** A snapshot is aborted only for lack of space, or after a failure. */
    SNAPSHOTS_COMPLETE,
    /** A full disk does not fail the log. */
    FULL_IS_NO_FAILURE,
    /** Accepted records are persisted without needing more disk space. */
    ACCEPTED_RECORDS_FIT,
    /** The log accepts writes again once space is free. */
    RESUMES_AFTER_FULL_DISK,
    /** A log that is not full regains its capacity without further appends. */
    BUSY_LOG_GAINS_CAPACITY,
    /** A log is full only while the file system lacks space, or after a failure. */
    FULL_ONLY_WITHOUT_SPACE,
    /** However often a catch-up or a snapshot is interrupted, the files stay within their bound. */
    DISK_USE_IS_BOUNDED,
    /** A start finds each vote, and each acknowledged write or a newer one of its key. */
    ACKNOWLEDGED_IS_KEPT,
    /** A node that has completed a transfer holds everything through its version. */
    TRANSFER_IS_COMPLETE,
    /** A node that is left alone catches up, even if earlier attempts have filled its disk. */
    CATCHES_UP,
    /** A disk stays full only if no snapshot fits, and never through the node's own log. */
    LOG_IS_FREED,
    /** A shortage of space begins no snapshot that frees nothing or does not fit. */
    NO_FUTILE_SNAPSHOTS,
    /** A start leaves the log with a clean end. */
    TAIL_IS_CUT,
    /** {@code verify} changes nothing and finds what a start finds. */
    VERIFY
  }

  private final Invariant promise;

  LogInvariantViolation(Invariant promise, String message) {
    super(promise + ": " + message);
    this.promise = promise;
  }

  Invariant promise() {
    return promise;
  }

  static void check(boolean kept, Invariant promise, String message) {
    if (!kept) {
      throw new LogInvariantViolation(promise, message);
    }
  }
}
