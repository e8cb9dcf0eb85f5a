package io.quorate.client;

/** The condition of a write does not hold. */
public final class ConditionFailedException extends NotAppliedException {
  private static final long serialVersionUID = 1;

  private final int index;
  private final boolean leaseMissing;

  /** For the operation at this {@link #index}. */
  public ConditionFailedException(String message, int index) {
    this(message, index, false);
  }

  /** For the operation at this {@link #index}, whose lease may be the cause. */
  public ConditionFailedException(String message, int index, boolean leaseMissing) {
    super(message);
    this.leaseMissing = leaseMissing;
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
    return leaseMissing;
  }
}
