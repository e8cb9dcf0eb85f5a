package io.quorate.replication.link;

import io.netty.util.NetUtil;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/**
 * Resolves names as the platform does, again each time, on separate threads, so that a slow name
 * server blocks no event loop.
 */
public final class NameResolver {

  private static final int THREADS = 4;
  private static final int QUEUE_CAPACITY = 1024;

  private final Executor executor;
  private final long timeoutNanos;

  /**
   * Starts no thread before one is needed.
   *
   * @param timeoutNanos how long a lookup may take
   */
  public NameResolver(long timeoutNanos) {
    this.timeoutNanos = timeoutNanos;
    ThreadPoolExecutor threads =
        new ThreadPoolExecutor(
            THREADS,
            THREADS,
            10,
            TimeUnit.SECONDS,
            new LinkedBlockingQueue<>(QUEUE_CAPACITY),
            new DefaultThreadFactory("resolver", true));
    threads.allowCoreThreadTimeOut(true);
    this.executor = threads;
  }

  /** Fails if the name has no address or the lookup takes too long. IP addresses need no lookup. */
  public CompletionStage<InetAddress> resolve(String host) {
    if (NetUtil.isValidIpV4Address(host) || NetUtil.isValidIpV6Address(host)) {
      return CompletableFuture.supplyAsync(() -> lookUp(host), Runnable::run);
    }
    try {
      return CompletableFuture.supplyAsync(() -> lookUp(host), executor)
          .orTimeout(timeoutNanos, TimeUnit.NANOSECONDS);
    } catch (RejectedExecutionException queueFull) {
      return CompletableFuture.failedStage(queueFull);
    }
  }

  private static InetAddress lookUp(String host) {
    try {
      return InetAddress.getByName(host);
    } catch (UnknownHostException unknown) {
      throw new CompletionException(unknown);
    }
  }
}
