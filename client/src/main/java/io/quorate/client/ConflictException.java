package io.quorate.client;

/** A key has changed since an update or a transaction read it. */
final class ConflictException extends Exception {
  private static final long serialVersionUID = 1;

  final String key;

  /** Whether the update or the transaction also writes the key. */
  final boolean written;

  /** What the caller gets if there is no time for another attempt. */
  final ConditionFailedException failure;

  /** For a key that the attempt writes. */
  ConflictException(String key, ConditionFailedException failure) {
    this(key, /* written= */ true, failure);
  }

  ConflictException(String key, boolean written, ConditionFailedException failure) {
    super(key, null, false, false);
    this.key = key;
    this.written = written;
    this.failure = failure;
  }
}
