package io.quorate.access;

/** A failed TLS handshake. */
public final class TlsFailure extends Exception {

  private static final long serialVersionUID = 1;

  private TlsFailure(String message, Throwable cause) {
    super(message, cause);
  }

  /** Uses the message of the root cause, which is the informative one. */
  public static TlsFailure of(Throwable cause) {
    Throwable innermost = cause;
    while (innermost.getCause() != null) {
      innermost = innermost.getCause();
    }
    String reason = innermost.getMessage();
    return new TlsFailure("TLS failed: " + (reason == null ? innermost.toString() : reason), cause);
  }
}
