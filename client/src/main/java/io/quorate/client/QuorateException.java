package io.quorate.client;

/** A call has failed. The subclass says whether a write may have been applied. */
public abstract sealed class QuorateException extends RuntimeException
    permits NotAppliedException, UnknownOutcomeException {
  private static final long serialVersionUID = 1;

  QuorateException(String message) {
    super(message);
  }
}
