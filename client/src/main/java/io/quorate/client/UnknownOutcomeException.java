package io.quorate.client;

/** The write may have been applied, or may still be. Read the key to find out. */
public final class UnknownOutcomeException extends QuorateException {
  private static final long serialVersionUID = 1;

  /** With a message that says why the write is in doubt. */
  public UnknownOutcomeException(String message) {
    super(message);
  }
}
