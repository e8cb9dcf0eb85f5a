package io.quorate.replication.api;

import io.quorate.core.view.LeaderAddress;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/** Where the leader is, as far as a node knows. Any thread may call. */
public interface LeaderSearch {

  /** The current leader, which may be this node; empty while none is known. */
  Optional<LeaderAddress> found();

  /** The last leader of a node that was recently removed from its cluster; else empty. */
  default Optional<LeaderAddress> beforeRemoval() {
    return Optional.empty();
  }

  /** Whether a leader is expected soon, although none is known. */
  boolean expectsLeader();

  /**
   * Completes with the leader as soon as one is known; empty after the timeout, or if no leader is
   * expected.
   */
  CompletionStage<Optional<LeaderAddress>> await(long timeoutNanos);
}
