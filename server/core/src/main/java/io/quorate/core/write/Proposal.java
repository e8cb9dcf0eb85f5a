package io.quorate.core.write;

/** What a leader has done with a request. */
public enum Proposal {
  /** The request is the leader's newest write. */
  APPENDED,
  /** The request is refused or is a retry. Its waiter gets the outcome, now or later. */
  NOT_APPENDED,
  /** The log is busy. The waiter was not called, and the request has to be proposed again. */
  DEFERRED
}
