package io.quorate.core.state;

/** How waiting for a version ended. */
public enum Reached {
  /** The node has it. */
  YES,
  /** The deadline passed, or the node stopped. */
  NOT_IN_TIME,
  /** Too many readers wait already. */
  TOO_MANY_WAIT,
  /** The write was newer than the backup that the cluster was restored from. */
  LOST
}
