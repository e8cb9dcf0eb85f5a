package io.quorate.http.exchange;

import io.quorate.replication.api.NodeServices;
import java.util.concurrent.CompletableFuture;

/**
 * The turns of one event loop's requests that pass work to the core's loop. A budget measures only
 * this loop's time, so several loops could queue seconds of work ahead of the core's heartbeats.
 * The turns therefore also stop while the core's loop is two windows behind. Confined to one loop.
 */
public final class RequestTurns {

  /** A few milliseconds of the core's time, as {@link Workload#batchBytes}. */
  public static final long WINDOW_BYTES = 128 << 10;

  private final TurnQueue queue;

  /** The work that has been dispatched in the current window. */
  private long windowBytes;

  /** Completes when the core's loop has done the work of the previous window. */
  private CompletableFuture<?> previousWindow = CompletableFuture.completedFuture(true);

  RequestTurns(TurnQueue queue) {
    this.queue = queue;
  }

  public TurnQueue queue() {
    return queue;
  }

  /** Counts a request. Call this at the end of its turn. */
  public void onDispatched(int batchBytes, NodeServices node) {
    windowBytes += batchBytes;
    if (windowBytes < WINDOW_BYTES) {
      return;
    }
    if (!previousWindow.isDone()) {
      queue.suspendUntil(previousWindow);
    }
    windowBytes = 0;
    previousWindow = node.awaitNextIteration().toCompletableFuture();
  }
}
