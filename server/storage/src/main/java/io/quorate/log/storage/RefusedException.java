package io.quorate.log.storage;

/**
 * A data directory or a file is intact but cannot be used. The message is one line and gives the
 * reason.
 */
public final class RefusedException extends Exception {

  private static final long serialVersionUID = 1;

  public RefusedException(String message) {
    super(message);
  }

  public RefusedException(String message, Throwable cause) {
    super(message, cause);
  }
}
