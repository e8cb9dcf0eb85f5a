package io.quorate.client;

/** The nodes no longer have all writes that a watch needs. List the keys, and watch from there. */
public final class HistoryGoneException extends NotAppliedException {
  private static final long serialVersionUID = 1;

  /** With a message that says which writes are gone. */
  public HistoryGoneException(String message) {
    super(message);
  }
}
