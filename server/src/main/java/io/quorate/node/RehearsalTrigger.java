package io.quorate.node;

import io.netty.channel.EventLoop;
import io.quorate.replication.api.FollowerReplica;
import io.quorate.replication.api.Replica;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Runs the {@link FailoverRehearsal} once, while the node is a ready follower. A node that only
 * ever leads takes no part in a failover. Receives each new role, on the core's loop.
 */
final class RehearsalTrigger implements Consumer<Replica> {
  /** One attempt to rehearse. */
  interface Attempt {
    /**
     * Completes with false if the rehearsal was declined or abandoned.
     *
     * @param mayContinue false once a real failover may need the CPU; any thread may call it
     */
    CompletionStage<Boolean> start(BooleanSupplier mayContinue);
  }

  private static final long POLL_MILLIS = 500;
  private static final long MAX_BACKOFF_MILLIS = 60_000;

  private final EventLoop loop;
  private final Attempt attempt;
  private volatile @Nullable Replica current;
  private boolean started;
  private long backoffMillis = POLL_MILLIS;

  RehearsalTrigger(EventLoop loop, Attempt attempt) {
    this.loop = loop;
    this.attempt = attempt;
  }

  @Override
  public void accept(Replica role) {
    current = role;
    pollAfter(POLL_MILLIS);
  }

  private void pollAfter(long millis) {
    if (current instanceof FollowerReplica role) {
      loop.schedule(() -> poll(role), millis, TimeUnit.MILLISECONDS);
    }
  }

  private void poll(Replica role) {
    if (started || !role.equals(current)) {
      return;
    }
    if (role.notReadyReason().isPresent()) {
      pollAfter(POLL_MILLIS);
      return;
    }
    started = true;
    var unused =
        attempt
            .start(() -> role.equals(current) && role.notReadyReason().isEmpty())
            .thenAcceptAsync(this::onAttemptEnded, loop);
  }

  private void onAttemptEnded(boolean finished) {
    if (!finished) {
      started = false;
      pollAfter(backoffMillis);
      backoffMillis = Math.min(2 * backoffMillis, MAX_BACKOFF_MILLIS);
    }
  }
}
