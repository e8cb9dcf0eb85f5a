package io.quorate.replication.api;

/**
 * The rest of a streamed response is no longer available, though nothing is wrong with this node.
 * The message is one clause that gives the reason.
 */
public final class StreamAbortedException extends RuntimeException {

  private static final long serialVersionUID = 1;

  /** Has no stack trace, because this is an expected failure and not a bug. */
  public StreamAbortedException(String reason) {
    super(reason, null, false, false);
  }
}
