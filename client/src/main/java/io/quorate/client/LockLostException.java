package io.quorate.client;

/**
 * The lock is no longer held. A fenced write that throws this was not applied. At the end of the
 * work under a lock, this exception undoes none of that work.
 */
public final class LockLostException extends NotAppliedException {
  private static final long serialVersionUID = 1;

  /** With a message that names the lock. */
  public LockLostException(String message) {
    super(message, null);
  }
}
