package io.quorate.command.credentials;

/** A file with a certificate, a key or tokens cannot be used. The message is one line. */
public final class UnusableFileException extends Exception {

  private static final long serialVersionUID = 1;

  public UnusableFileException(String message) {
    super(message);
  }
}
