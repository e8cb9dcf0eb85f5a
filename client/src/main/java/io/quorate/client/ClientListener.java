package io.quorate.client;

import org.jspecify.annotations.Nullable;

/**
 * Observes a client, for metrics and traces. Set it with {@link ClientBuilder#listener}.
 *
 * <p>Reports arrive one at a time on a thread of their own, so a listener may block or throw
 * without any effect on calls. If 65,536 reports are waiting, further ones are dropped and logged.
 */
public interface ClientListener {
  /**
   * Returns what {@link CallReport#context} will be, such as the current span. Unlike the other
   * methods, this runs on the thread that starts a call, and should return quickly. The reports of
   * watches, and of the renewals of locks and leases, have no context.
   */
  default @Nullable Object captureContext() {
    return null;
  }

  /** A call has ended. A method that makes several, such as {@code update}, reports each. */
  default void onCall(CallReport call) {}

  /** The client has found a leader in another epoch than the last one. */
  default void onLeaderChange(String url, long epoch) {}
}
