package io.quorate.client;

/** The lock is no longer held, so the fenced write was not applied. */
public final class LockLostException extends NotAppliedException {
  private static final long serialVersionUID = 1;

  public LockLostException(String message) {
    super(message);
  }
}
