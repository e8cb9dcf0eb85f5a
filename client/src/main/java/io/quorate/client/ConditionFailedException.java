package io.quorate.client;

/** The condition of a write does not hold. */
public final class ConditionFailedException extends NotAppliedException {
  private static final long serialVersionUID = 1;

  private final int index;

  ConditionFailedException(String message, int index) {
    super(message);
    this.index = index;
  }

  /**
   * The index of the first operation in the batch whose condition does not hold; 0 for a single
   * write.
   */
  public int index() {
    return index;
  }
}
