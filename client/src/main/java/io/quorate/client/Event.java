package io.quorate.client;

/**
 * A confirmed write that a watch has seen.
 *
 * @param entry the key, the revision of the write, and for a put the value
 */
public record Event(Type type, KeyValue entry) {
  /** What happened to the key. */
  public enum Type {
    PUT,
    DELETE,
    /** Deleted because its time to live has passed. */
    EXPIRE
  }
}
