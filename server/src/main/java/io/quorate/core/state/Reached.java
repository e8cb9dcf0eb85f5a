package io.quorate.core.state;

/** The outcome of waiting for a version. */
public enum Reached {
  /** The node has reached the version. */
  YES,
  /** The deadline passed, or the node stopped. */
  NOT_IN_TIME,
  /** Too many readers are already waiting. */
  TOO_MANY_WAIT,
  /** The write was newer than the backup that the cluster was restored from. */
  LOST
}
