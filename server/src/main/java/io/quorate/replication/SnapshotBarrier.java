package io.quorate.replication;

import io.netty.channel.EventLoop;
import io.quorate.replication.api.Fatal;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;

/**
 * Runs actions at moments when this node's state is exactly that of one version.
 *
 * <p>A leader's state always is. A follower has to wait for older writes that newer ones have
 * overtaken, and for the end of a full snapshot, because it already shows the part that has
 * arrived. Under load such moments are short, so this also looks for them after each request from
 * the leader.
 *
 * <p>Owned by the core's loop.
 */
final class SnapshotBarrier {

  private record Waiting(Runnable action, long deadlineNanos, CompletableFuture<Boolean> done) {}

  private final EventLoop loop;
  private final BooleanSupplier present;

  /** Short: everyone who waits occupies one of the places for snapshots being sent. */
  private final List<Waiting> waiting = new ArrayList<>();

  private boolean stopped;

  /**
   * @param present whether now is such a moment; called on the loop
   */
  SnapshotBarrier(EventLoop loop, BooleanSupplier present) {
    this.loop = loop;
    this.present = present;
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
          waiting.add(new Waiting(action, now + timeoutNanos, done));
          look(now);
        });
    return done;
  }

  /** Call this whenever the state may have changed, and every few milliseconds. */
  void look(long nowNanos) {
    assert loop.inEventLoop();
    if (waiting.isEmpty()) {
      return;
    }
    boolean now = present.getAsBoolean();
    for (Waiting one : List.copyOf(waiting)) {
      if (now || stopped || nowNanos - one.deadlineNanos() >= 0) {
        waiting.remove(one);
        end(one, now);
      }
    }
  }

  private static void end(Waiting one, boolean now) {
    try {
      if (now) {
        one.action().run();
      }
      one.done().complete(now);
    } catch (Throwable bug) {
      Fatal.check(bug);
      one.done().completeExceptionally(bug);
    }
  }

  /** Ends all waits: their actions run now or never. */
  void stop(long nowNanos) {
    stopped = true;
    look(nowNanos);
  }
}
