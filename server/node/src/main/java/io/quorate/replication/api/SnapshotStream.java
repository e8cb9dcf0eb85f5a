package io.quorate.replication.api;

import java.util.concurrent.CompletionStage;

/** The bytes of a snapshot file. If the stream fails before its last part, there is no snapshot. */
public interface SnapshotStream extends BodyParts {

  /**
   * Waits for a moment when the node's state is exactly that of one version, and begins with that
   * state. Completes with false if no such moment came in time; then there is nothing to read. Call
   * this first, and once.
   */
  CompletionStage<Boolean> begin(long timeoutNanos);

  /** Whether the node had no leader when the stream began, so that others may hold newer data. */
  boolean mayBeBehind();
}
