package io.quorate.client;

import io.quorate.client.call.ErrorCodes;
import org.jspecify.annotations.Nullable;

/** The condition of a write does not hold. */
public final class ConditionFailedException extends NotAppliedException {
  private static final long serialVersionUID = 1;

  private final int index;

  /** For the operation at this {@link #index}. */
  public ConditionFailedException(String message, int index) {
    this(message, index, false);
  }

  /** For the operation at this {@link #index}, whose lease may be the cause. */
  public ConditionFailedException(String message, int index, boolean leaseMissing) {
    this(message, index, leaseMissing ? ErrorCodes.NO_SUCH_LEASE : null);
  }

  /** For the operation at this {@link #index}, with the {@link #code} of a node's response. */
  public ConditionFailedException(String message, int index, @Nullable String code) {
    super(message, code);
    this.index = index;
  }

  /**
   * The index of the first operation in the batch whose condition does not hold; 0 for a single
   * write.
   */
  public int index() {
    return index;
  }

  /** Whether the operation has failed because its {@link Lease} does not exist. */
  public boolean isLeaseMissing() {
    return code().filter(ErrorCodes.NO_SUCH_LEASE::equals).isPresent();
  }
}
