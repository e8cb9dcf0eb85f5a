package io.quorate.core.data;

/** What all copies of one write request have in common. */
public sealed interface RequestId permits RequestId.Text, Sequence {

  /** An opaque idempotency key. */
  record Text(String text) implements RequestId {
    @Override
    public String toString() {
      return text;
    }
  }
}
