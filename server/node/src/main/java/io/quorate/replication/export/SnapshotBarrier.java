package io.quorate.replication.export;

import io.netty.channel.EventLoop;
import io.quorate.process.Fatal;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;

/**
 * Runs actions at moments when this node's state is exactly that of one version.
 *
 * <p>A leader's state always is. A follower has to wait for older writes that newer ones have
 * overtaken, and for the end of a full snapshot, because it already exposes the part that has
 * arrived. Under load such moments are short, so the barrier is also polled after each request from
 * the leader.
 *
 * <p>Owned by the core's loop.
 */
final class SnapshotBarrier {

  private record PendingAction(
      Runnable action, long deadlineNanos, CompletableFuture<Boolean> done) {}

  private final EventLoop loop;
  private final BooleanSupplier atOneVersion;

  /** Bounded, because each entry holds one of the limited slots for snapshot downloads. */
  private final List<PendingAction> waiting = new ArrayList<>();

  private boolean stopped;

  /**
   * @param atOneVersion whether the state is exactly that of one version now; called on the loop
   */
  SnapshotBarrier(EventLoop loop, BooleanSupplier atOneVersion) {
    this.loop = loop;
    this.atOneVersion = atOneVersion;
  }

  /**
   * Runs the action on the loop at the next such moment. Completes with false, without running it,
   * if none comes in time. Any thread may call.
   */
  CompletionStage<Boolean> await(Runnable action, long timeoutNanos) {
    CompletableFuture<Boolean> done = new CompletableFuture<>();
    loop.execute(
        () -> {
          long now = System.nanoTime();
          waiting.add(new PendingAction(action, now + timeoutNanos, done));
          poll(now);
        });
    return done;
  }

  /** Call this whenever the state may have changed, and every few milliseconds. */
  void poll(long nowNanos) {
    assert loop.inEventLoop();
    if (waiting.isEmpty()) {
      return;
    }
    boolean reached = atOneVersion.getAsBoolean();
    for (PendingAction pending : List.copyOf(waiting)) {
      if (reached || stopped || nowNanos - pending.deadlineNanos() >= 0) {
        waiting.remove(pending);
        complete(pending, reached);
      }
    }
  }

  private static void complete(PendingAction pending, boolean reached) {
    try {
      if (reached) {
        pending.action().run();
      }
      pending.done().complete(reached);
    } catch (Throwable bug) {
      Fatal.check(bug);
      pending.done().completeExceptionally(bug);
    }
  }

  /** Completes all waits: their actions run now or never. */
  void stop(long nowNanos) {
    stopped = true;
    poll(nowNanos);
  }
}
