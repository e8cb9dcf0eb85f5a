package io.quorate.client;

/** The write may have been applied, or may still be. Read the key to find out. */
public final class UnknownOutcomeException extends QuorateException {
  private static final long serialVersionUID = 1;

  public UnknownOutcomeException(String message) {
    super(message);
  }
}
