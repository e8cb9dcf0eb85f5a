package io.quorate.node;

import io.netty.channel.EventLoop;
import io.quorate.replication.api.FollowerReplica;
import io.quorate.replication.api.Replica;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Runs the {@link FailoverRehearsal} unless the {@link StartupRehearsal} finished it: once, while
 * it is a ready follower. A node that only ever leads takes no part in a failover. Receives each
 * new role, on the core's loop.
 */
final class RehearsalTrigger implements Consumer<Replica> {
  /** One attempt to rehearse. */
  interface Attempt {
    /**
     * Completes with false if the rehearsal was declined or abandoned.
     *
     * @param pace what the real node can spare at the moment; any thread may call it
     */
    CompletionStage<Boolean> start(Supplier<RehearsalPace> pace);
  }

  private static final long POLL_MILLIS = 500;
  private static final long MAX_BACKOFF_MILLIS = 60_000;
  private static final long SAMPLE_MILLIS = 50;

  /** A new node may pause for most of a second between requests, while it loads their code. */
  private static final int SAMPLES_UNTIL_IDLE = 20;

  private final EventLoop loop;
  private final LongSupplier clientWork;
  private final Attempt attempt;
  private volatile @Nullable Replica current;
  private boolean started;
  private long backoffMillis = POLL_MILLIS;

  private long sampledWork;

  /** The number of samples in a row that have found no new work. */
  private int idleSamples;

  /**
   * True at the start of an attempt, because clients may have been waiting for this node to become
   * ready.
   */
  private volatile boolean busy;

  /**
   * @param clientWork a number that changes when the node works for a client; read on the loop
   */
  RehearsalTrigger(EventLoop loop, LongSupplier clientWork, Attempt attempt) {
    this.loop = loop;
    this.clientWork = clientWork;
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
    busy = true;
    idleSamples = 0;
    sampledWork = clientWork.getAsLong();
    Future<?> sampling =
        loop.scheduleWithFixedDelay(
            this::sampleWork, SAMPLE_MILLIS, SAMPLE_MILLIS, TimeUnit.MILLISECONDS);
    var unused =
        attempt
            .start(() -> paceIn(role))
            .whenComplete((finished, failure) -> sampling.cancel(false))
            .thenAcceptAsync(this::onAttemptEnded, loop);
  }

  private void sampleWork() {
    long work = clientWork.getAsLong();
    idleSamples = work == sampledWork ? idleSamples + 1 : 0;
    sampledWork = work;
    busy = idleSamples < SAMPLES_UNTIL_IDLE;
  }

  private RehearsalPace paceIn(Replica role) {
    if (!role.equals(current) || role.notReadyReason().isPresent()) {
      return RehearsalPace.STOPPED;
    }
    return busy ? RehearsalPace.REDUCED : RehearsalPace.FULL;
  }

  private void onAttemptEnded(boolean finished) {
    if (!finished) {
      started = false;
      pollAfter(backoffMillis);
      backoffMillis = Math.min(2 * backoffMillis, MAX_BACKOFF_MILLIS);
    }
  }
}
