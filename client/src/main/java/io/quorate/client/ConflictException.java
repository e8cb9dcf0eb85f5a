package io.quorate.client;

/** A key has changed since an update or a transaction read it. */
final class ConflictException extends Exception {
  private static final long serialVersionUID = 1;

  final String key;

  /** What the caller gets if there is no time for another attempt. */
  final ConditionFailedException failure;

  ConflictException(String key, ConditionFailedException failure) {
    super(key, null, false, false);
    this.key = key;
    this.failure = failure;
  }
}
