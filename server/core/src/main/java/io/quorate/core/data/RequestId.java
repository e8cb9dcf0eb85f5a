package io.quorate.core.data;

/** What all copies of one write request have in common. */
public sealed interface RequestId permits RequestId.Text, Sequence {

  /** An opaque idempotency key. Comparable, so that a hash table stays fast if keys collide. */
  record Text(String text) implements RequestId, Comparable<Text> {
    @Override
    public int compareTo(Text other) {
      return text.compareTo(other.text);
    }

    @Override
    public String toString() {
      return text;
    }
  }
}
