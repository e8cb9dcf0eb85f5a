package io.quorate.node;

/** A node with a valid configuration cannot start. The message gives the cause in one line. */
final class CannotStartException extends Exception {

  private static final long serialVersionUID = 1;

  CannotStartException(String message) {
    super(message);
  }
}
