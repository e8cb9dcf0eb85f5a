package io.quorate.client.http;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * One request on {@link Pipelines}, which ends with exactly one call of its listener. Internal to
 * the client.
 */
public final class Exchange {
  /** Called on the event loop. */
  public interface Listener {
    /** Checked just before the request is written. */
    boolean isCancelled();

    /** The complete response has arrived, with any status. */
    void onResponse(Response response);

    /** The failure is a {@link NotSentException} if the node has not seen the request. */
    void onFailure(IOException failure);
  }

  final Request request;
  final long timeoutNanos;
  final long deadlineNanos;
  final @Nullable BooleanSupplier keepWaiting;
  private final Listener listener;

  /** Whether the node may have seen the request. */
  boolean sent;

  private boolean done;

  /**
   * Prepares the exchange.
   *
   * @param timeout for the response, from when it is the next one due on its connection. After
   *     that, the connection counts as dead
   * @param deadlineNanos when the exchange fails, whatever its place on the connection
   */
  public Exchange(Request request, Duration timeout, long deadlineNanos, Listener listener) {
    this(request, timeout, deadlineNanos, null, listener);
  }

  /**
   * Prepares an exchange that may outlast its timeout.
   *
   * @param keepWaiting polled once the timeout has passed. It must not block
   */
  public Exchange(
      Request request,
      Duration timeout,
      long deadlineNanos,
      @Nullable BooleanSupplier keepWaiting,
      Listener listener) {
    this.keepWaiting = keepWaiting;
    this.request = request;
    this.timeoutNanos = timeout.toNanos();
    this.deadlineNanos = deadlineNanos;
    this.listener = listener;
  }

  /** Ends the exchange if it has been cancelled. Returns whether it is still open. */
  boolean checkOpen() {
    if (!done && listener.isCancelled()) {
      fail(new InterruptedIOException("the call was cancelled"));
    }
    return !done;
  }

  /** Whether the node may have seen the request, and its response is still awaited. */
  public boolean isInFlight() {
    return sent && !done;
  }

  boolean isDone() {
    return done;
  }

  void complete(Response response) {
    if (!done) {
      done = true;
      listener.onResponse(response);
    }
  }

  /** Ends the exchange. Its request is not sent any more, and a later response is discarded. */
  public void fail(IOException cause) {
    if (!done) {
      done = true;
      listener.onFailure(sent ? cause : new NotSentException(cause));
    }
  }
}
