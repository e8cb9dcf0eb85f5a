package io.quorate.node;

import io.netty.channel.SingleThreadIoEventLoop;
import io.netty.channel.local.LocalIoHandler;
import java.util.concurrent.ThreadFactory;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/** An event loop for local channels, which do all their work in tasks, that can pause after each. */
final class ThrottledEventLoop extends SingleThreadIoEventLoop {
  private final LongConsumer pauseAfter;

  /**
   * @param pauseAfter receives the duration of each task in nanoseconds, and may block the loop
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
      long startNanos = System.nanoTime();
      task.run();
      pauseAfter.accept(System.nanoTime() - startNanos);
    };
  }
}
