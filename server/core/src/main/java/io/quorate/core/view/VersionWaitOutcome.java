package io.quorate.core.view;

/** The outcome of waiting for a version. */
public enum VersionWaitOutcome {
  /** The node has reached the version. */
  REACHED,
  /** The deadline passed, or the node stopped. */
  TIMED_OUT,
  /** Too many readers are already waiting. */
  TOO_MANY_WAITERS,
  /** The write was newer than the backup that the cluster was restored from. */
  LOST
}
