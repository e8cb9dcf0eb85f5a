package io.quorate.client;

import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A call has failed. The subclass says whether a write may have been applied. */
public abstract sealed class QuorateException extends RuntimeException
    permits NotAppliedException, UnknownOutcomeException {
  private static final long serialVersionUID = 1;

  private final @Nullable String code;

  QuorateException(String message, @Nullable String code) {
    super(message);
    this.code = code;
  }

  /**
   * The code of the node's response that has ended the call, such as {@code disk_full}. The manual
   * lists the codes, and later nodes may send others. Empty if no node has named a cause, as after
   * a broken connection.
   *
   * <p>The code describes one attempt. Only the class says whether the call may have been applied.
   */
  public final Optional<String> code() {
    return Optional.ofNullable(code);
  }
}
