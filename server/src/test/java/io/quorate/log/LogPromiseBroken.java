package io.quorate.log;

/** A promise of the log was not kept. */
final class LogPromiseBroken extends AssertionError {

  private static final long serialVersionUID = 1;

  /** The promises of the log. */
  enum Promise {
    /** A start finds everything that was reported as persisted. */
    PERSISTED_IS_KEPT,
    /** A start finds a prefix of the appended records, and nothing else. */
    A_PREFIX,
    /** A start replays at most one snapshot, head first, and then the log. */
    REPLAY_ORDER,
    /** Only bit rot makes a start fail. */
    STARTS,
    /** After bit rot, a start loses at most the last write, or fails. */
    ROT_IS_SEEN,
    /** After a failure nothing more is reported as persisted. */
    FAILURE_IS_FINAL,
    /** A full disk does not fail the log. */
    FULL_IS_NO_FAILURE,
    /** Accepted records are persisted without needing more disk space. */
    ROOM,
    /** The log accepts writes again once space is free. */
    ROOM_COMES_BACK,
    /** A start leaves the log with a clean end. */
    TAIL_IS_CUT,
    /** {@code verify} changes nothing and finds what a start finds. */
    VERIFY
  }

  private final Promise promise;

  LogPromiseBroken(Promise promise, String message) {
    super(promise + ": " + message);
    this.promise = promise;
  }

  Promise promise() {
    return promise;
  }

  static void check(boolean kept, Promise promise, String message) {
    if (!kept) {
      throw new LogPromiseBroken(promise, message);
    }
  }
}
