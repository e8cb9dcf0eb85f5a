package io.quorate.it.support.workload;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** The clients of a load, each on its own thread. A client polls {@link #isStopping}. */
public final class LoadThreads implements AutoCloseable {
  private final ExecutorService threads = Executors.newCachedThreadPool();
  private final List<Future<?>> clients = new ArrayList<>();
  private volatile boolean stopping;

  public void start(Runnable client) {
    clients.add(threads.submit(client));
  }

  int count() {
    return clients.size();
  }

  public boolean isStopping() {
    return stopping;
  }

  public void requestStop() {
    stopping = true;
  }

  /** Waits for each client to finish, and fails if one has failed. */
  public void await(Duration limit) {
    for (Future<?> client : clients) {
      try {
        client.get(limit.toMillis(), TimeUnit.MILLISECONDS);
      } catch (ExecutionException | TimeoutException failed) {
        throw new AssertionError("a client failed or timed out", failed);
      } catch (InterruptedException interrupted) {
        Thread.currentThread().interrupt();
        throw new AssertionError("interrupted under load", interrupted);
      }
    }
  }

  @Override
  public void close() {
    requestStop();
    threads.shutdownNow();
  }
}
