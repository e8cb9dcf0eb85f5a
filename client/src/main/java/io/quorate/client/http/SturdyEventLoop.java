package io.quorate.client.http;

import io.netty.channel.EventLoop;
import io.netty.channel.SingleThreadIoEventLoop;
import io.netty.channel.nio.NioIoHandler;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * An event loop that runs until it is shut down. Netty's own ends with an {@link Error} outside a
 * task, as on a full heap, and so drops the timers of all open calls.
 */
final class SturdyEventLoop extends SingleThreadIoEventLoop {
  private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(10);

  private SturdyEventLoop(Executor thread) {
    // A group would report the loop's end on Netty's global thread, which is no daemon.
    super(null, thread, NioIoHandler.newFactory());
  }

  /** Starts the thread first, because only that thread could close the loop's selector again. */
  static EventLoop start() {
    CompletableFuture<Runnable> body = new CompletableFuture<>();
    new DefaultThreadFactory("quorate-io", /* daemon= */ true)
        .newThread(() -> body.join().run())
        .start();
    try {
      EventLoop loop = new SturdyEventLoop(body::complete);
      loop.execute(() -> {}); // makes the loop hand its body to the thread
      return loop;
    } finally {
      body.complete(() -> {});
    }
  }

  @Override
  protected void run() {
    while (true) {
      try {
        super.run();
        return;
      } catch (Error failure) {
        if (isShuttingDown()) {
          throw failure;
        }
        // The scheduler finds the calls that have suffered, and reports them.
        LockSupport.parkNanos(PAUSE_NANOS);
      }
    }
  }
}
