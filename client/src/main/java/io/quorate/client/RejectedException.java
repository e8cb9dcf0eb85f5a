package io.quorate.client;

/** A node has refused the request, and would do so again. */
public final class RejectedException extends NotAppliedException {
  private static final long serialVersionUID = 1;

  private final int status;

  /** For a response with this HTTP status. */
  public RejectedException(int status, String message) {
    super(message);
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
