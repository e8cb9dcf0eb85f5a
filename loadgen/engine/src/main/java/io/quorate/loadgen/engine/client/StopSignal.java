package io.quorate.loadgen.engine.client;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/**
 * Ctrl-C or SIGTERM. A command polls the signal between steps, then stops and writes its results;
 * the JVM waits for that before it exits.
 */
public final class StopSignal {
  /** The reason given when the user stopped something. */
  public static final String STOPPED = "stopped by the user";

  private volatile Duration shutdownTimeout = Duration.ofSeconds(20);
  private final List<StopSignal> children = new CopyOnWriteArrayList<>();

  private final CountDownLatch requested = new CountDownLatch(1);
  private final CountDownLatch ended = new CountDownLatch(1);

  /** A signal that Ctrl-C triggers. The JVM exits once {@link #ended} is called. */
  public static StopSignal onShutdown() {
    StopSignal signal = new StopSignal();
    Runtime.getRuntime().addShutdownHook(new Thread(signal::shutDown, "stop"));
    return signal;
  }

  private void shutDown() {
    request();
    try {
      boolean inTime = ended.await(shutdownTimeout.toMillis(), TimeUnit.MILLISECONDS);
      if (!inTime) {
        System.err.println("stopped before everything could be written");
      }
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
    }
  }

  /** Requests that the command stop. */
  public void request() {
    requested.countDown();
    children.forEach(StopSignal::request);
  }

  /** A signal that comes with this one, or after the limit. */
  public StopSignal orAfter(Duration limit) {
    StopSignal child = new StopSignal();
    children.add(child);
    long nanos = isRequested() ? 0 : limit.toNanos();
    CompletableFuture.delayedExecutor(nanos, TimeUnit.NANOSECONDS).execute(child::request);
    return child;
  }

  /** Sets how long the JVM waits for {@link #finished}. */
  public void allowCleanUp(Duration timeout) {
    shutdownTimeout = timeout;
  }

  /** Everything is written and closed: the JVM may exit. */
  public void finished() {
    ended.countDown();
  }

  /** Whether a stop was requested. */
  public boolean isRequested() {
    return requested.getCount() == 0;
  }

  /** Waits up to {@code limit} for a stop request, and returns whether there was one. */
  public boolean await(Duration limit) {
    try {
      return requested.await(limit.toNanos(), TimeUnit.NANOSECONDS);
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
      request();
      return true;
    }
  }
}
