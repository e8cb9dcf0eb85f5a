package io.quorate.client.call;

import io.quorate.client.http.Transport;
import io.quorate.client.thread.ClientThreads;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * The last step of closing a client, which already refuses new calls: ends its open calls, its
 * connections and its threads. Takes a few seconds at most. Thread-safe.
 */
public final class Shutdown implements Runnable {
  /** For requests in flight and running callbacks. */
  private static final long GRACE_NANOS = TimeUnit.SECONDS.toNanos(2);

  /** Longer than the pause between two attempts. */
  private static final long ABORT_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

  private final ClientThreads threads;
  private final Transport transport;
  private final Dispatcher dispatcher;
  private final AtomicBoolean started = new AtomicBoolean();

  public Shutdown(ClientThreads threads, Transport transport, Dispatcher dispatcher) {
    this.threads = threads;
    this.transport = transport;
    this.dispatcher = dispatcher;
  }

  /** A thread of the client does not wait, because the others may be waiting for it. */
  public void runOrStart() {
    boolean first = !started.getAndSet(true);
    if (!threads.exemptCurrent()) {
      run();
    } else if (first) {
      threads.start("shutdown", this);
    }
  }

  @Override
  public void run() {
    long deadlineNanos = System.nanoTime() + GRACE_NANOS;
    dispatcher.awaitIdle(deadlineNanos);
    transport.abort();
    dispatcher.abort();
    threads.interrupt("search");
    dispatcher.awaitIdle(System.nanoTime() + ABORT_NANOS);
    threads.close(deadlineNanos);
  }
}
