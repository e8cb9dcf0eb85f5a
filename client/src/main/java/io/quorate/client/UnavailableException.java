package io.quorate.client;

/** The cluster could not be reached, or could not serve the call before its deadline. */
public final class UnavailableException extends NotAppliedException {
  private static final long serialVersionUID = 1;

  UnavailableException(String message) {
    super(message);
  }
}
