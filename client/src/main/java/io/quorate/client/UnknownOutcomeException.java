package io.quorate.client;

import org.jspecify.annotations.Nullable;

/** The write may have been applied, or may still be. Read the key to find out. */
public final class UnknownOutcomeException extends QuorateException {
  private static final long serialVersionUID = 1;

  /** With a message that says why the write is in doubt. */
  public UnknownOutcomeException(String message) {
    this(message, null);
  }

  /** With the {@link #code} of a node's response. */
  public UnknownOutcomeException(String message, @Nullable String code) {
    super(message, code);
  }
}
