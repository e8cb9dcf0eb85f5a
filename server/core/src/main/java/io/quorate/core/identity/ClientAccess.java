package io.quorate.core.identity;

/** Whether a node authenticates its clients, which decides whose data the node may receive. */
public enum ClientAccess {
  /** The node requires tokens. */
  SECURED,
  /** The node serves anybody, and must not be filled with a secured cluster's data. */
  UNAUTHENTICATED,
  /** The node has not said, or its operator lets it serve secured data to anybody. */
  UNSPECIFIED
}
