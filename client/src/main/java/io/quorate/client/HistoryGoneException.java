package io.quorate.client;

import org.jspecify.annotations.Nullable;

/** The nodes no longer have all writes that a watch needs. List the keys, and watch from there. */
public final class HistoryGoneException extends NotAppliedException {
  private static final long serialVersionUID = 1;

  /** With a message that says which writes are gone. */
  public HistoryGoneException(String message) {
    this(message, null);
  }

  /** With the {@link #code} of a node's response. */
  public HistoryGoneException(String message, @Nullable String code) {
    super(message, code);
  }
}
