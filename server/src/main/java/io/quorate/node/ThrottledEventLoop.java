package io.quorate.node;

import io.netty.channel.SingleThreadIoEventLoop;
import io.netty.channel.local.LocalIoHandler;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.util.concurrent.ThreadFactory;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * An event loop for local channels, which do all their work in tasks, that can pause after each.
 */
final class ThrottledEventLoop extends SingleThreadIoEventLoop {
  private static final ThreadMXBean THREADS = ManagementFactory.getThreadMXBean();

  private final LongConsumer pauseAfter;

  /**
   * @param pauseAfter receives the nanoseconds that each task has spent without a CPU, and may
   *     block the loop
   */
  ThrottledEventLoop(ThreadFactory threads, LongConsumer pauseAfter) {
    super(null, threads, LocalIoHandler.newFactory());
    this.pauseAfter = pauseAfter;
  }

  @Override
  protected @Nullable Runnable pollTask() {
    Runnable task = super.pollTask();
    if (task == null) {
      return null;
    }
    return () -> {
      long startNanos = offCpuNanos();
      task.run();
      pauseAfter.accept(offCpuNanos() - startNanos);
    };
  }

  /** A clock that stands still while this thread runs, if the JVM measures that. */
  private static long offCpuNanos() {
    long cpuNanos =
        THREADS.isCurrentThreadCpuTimeSupported() ? THREADS.getCurrentThreadCpuTime() : 0;
    return System.nanoTime() - cpuNanos;
  }
}
