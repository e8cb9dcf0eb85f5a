package io.quorate.replication.api;

import io.quorate.core.store.Store;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/**
 * What a node offers to its HTTP pipeline in its current role. Any thread may call, and stages may
 * complete on any thread.
 */
public interface Replica {

  /** The operations that are available in every role. */
  NodeServices node();

  /** What this node holds, to be read directly. */
  Store store();

  CompletionStage<NodeStatus> status();

  /** Measurements of this node, to report with its status. */
  CompletionStage<Measures> measures();

  /** The timeout of a request that specifies none. */
  long defaultTimeoutNanos();

  /** Why this node is not ready to serve; empty when it is. */
  Optional<String> notReadyReason();
}
