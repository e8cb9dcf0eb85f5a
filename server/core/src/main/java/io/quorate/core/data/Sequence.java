package io.quorate.core.data;

/**
 * Identifies a sequenced write.
 *
 * @param number at least 1, and above that of every earlier write in the slot
 */
public record Sequence(ClientSlot slot, long number) implements RequestId {

  /** Marks the receipt that stands for all dropped slots. No request has this ID. */
  public static final Sequence HORIZON = new Sequence(new ClientSlot(0, 0, 0), 0);

  @Override
  public String toString() {
    return slot + " seq=" + number;
  }
}
