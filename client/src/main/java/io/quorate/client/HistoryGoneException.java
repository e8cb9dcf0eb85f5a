package io.quorate.client;

/** The nodes no longer have all writes that a watch needs. List the keys, and watch from there. */
public final class HistoryGoneException extends NotAppliedException {
  private static final long serialVersionUID = 1;

  public HistoryGoneException(String message) {
    super(message);
  }
}
