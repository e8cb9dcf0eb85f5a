package io.quorate.client;

/** The lock is no longer held, so the fenced write was not applied. */
public final class LockLostException extends NotAppliedException {
  private static final long serialVersionUID = 1;

  /** With a message that names the lock. */
  public LockLostException(String message) {
    super(message, null);
  }
}
