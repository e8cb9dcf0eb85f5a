package io.quorate.client;

import io.quorate.client.watch.Subscription;
import java.util.concurrent.CompletableFuture;

/**
 * Delivers confirmed writes in order, each once, and resumes on another node when its connection
 * ends. The watches of a client share a few connections and threads.
 *
 * <p>The listener gets all matching events of a batch in one call, and its calls never overlap. It
 * may block or call the client. If it throws, this watch ends, and the exception is logged.
 */
public final class Watch implements AutoCloseable {
  private final Subscription subscription;

  Watch(Subscription subscription) {
    this.subscription = subscription;
  }

  /**
   * The listener has seen every matching write through this revision. A new watch can start after
   * it.
   */
  public Revision position() {
    return subscription.position();
  }

  /** Whether a node is delivering events now. */
  public boolean isConnected() {
    return subscription.isConnected();
  }

  /**
   * Completes when the watch is closed. Fails with a {@link HistoryGoneException}, a {@link
   * RejectedException}, or what the listener has thrown.
   */
  public CompletableFuture<Void> done() {
    return subscription.done.newFuture();
  }

  /** Ends the watch. A call of the listener that has begun may still be running. */
  @Override
  public void close() {
    subscription.end(null);
  }
}
