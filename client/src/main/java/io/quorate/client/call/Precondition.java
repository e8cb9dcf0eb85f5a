package io.quorate.client.call;

/** What must be true of the key of an {@link Item}. */
public sealed interface Precondition {
  /** The key exists, with this revision or with {@link Item#ANY}. */
  record Matches(String revision) implements Precondition {}

  /** The key does not exist. */
  record Absent() implements Precondition {}

  /** The key has exactly this value. */
  @SuppressWarnings("ArrayRecordComponent") // sent, never compared
  record HasValue(byte[] value) implements Precondition {}
}
