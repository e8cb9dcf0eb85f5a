package io.quorate.client;

import org.jspecify.annotations.Nullable;

/** A node or a proxy has refused the request, and would do so again. */
public final class RejectedException extends NotAppliedException {
  private static final long serialVersionUID = 1;

  private final int status;

  /** For a response with this HTTP status. */
  public RejectedException(int status, String message) {
    this(status, message, null);
  }

  /** For a response with this HTTP status and {@link #code}. */
  public RejectedException(int status, String message, @Nullable String code) {
    super(message, code);
    this.status = status;
  }

  /**
   * The HTTP status, such as 400 for an invalid quorum, 403 for a missing role, or 507 for a full
   * store.
   */
  public int status() {
    return status;
  }
}
