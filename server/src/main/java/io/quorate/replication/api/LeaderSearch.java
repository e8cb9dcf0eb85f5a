package io.quorate.replication.api;

import io.quorate.core.follower.LeaderAddress;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/** Where the leader is, as far as a node knows. Any thread may call. */
public interface LeaderSearch {

  /** The present leader, which may be this node; empty while none is known. */
  Optional<LeaderAddress> found();

  /** Whether there will soon be a leader, although none is known. */
  boolean isPromising();

  /** The leader as soon as one is known; empty if that takes longer, or is not to be expected. */
  CompletionStage<Optional<LeaderAddress>> await(long timeoutNanos);
}
