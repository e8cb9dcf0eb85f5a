package io.quorate.client.lock;

import io.quorate.client.thread.ClientThreads;
import io.quorate.client.thread.Warnings;
import java.time.Duration;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Renews a lock or a lease until its {@link Validity} ends, and ends that on time even while a
 * renewal is blocked. A client's renewers share one timer thread, which runs no code of the
 * application. Thread-safe.
 */
public final class Renewer {

  private static final int RENEWALS_PER_TTL = 3;
  private static final long RETRY_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

  private final ClientThreads threads;

  private final Validity validity;
  private final Warnings warnings;
  private final Supplier<? extends CompletionStage<?>> renew;

  /** A renewal is due when only this much of the validity remains. */
  private final long dueNanos;

  /** The next {@link #poll}. Guarded by this, like the next field. */
  private @Nullable Future<?> timer;

  private boolean renewing;

  private Renewer(
      ClientThreads threads,
      Validity validity,
      Duration ttl,
      Warnings warnings,
      Supplier<? extends CompletionStage<?>> renew) {
    this.threads = threads;
    this.validity = validity;
    this.warnings = warnings;
    this.renew = renew;
    this.dueNanos = ttl.minus(ttl.dividedBy(RENEWALS_PER_TTL)).toNanos();
  }

  /**
   * Starts renewing.
   *
   * @param renew starts one renewal without blocking. Unless the renewal extends or ends the
   *     validity, another one follows shortly
   */
  public static void start(
      ClientThreads threads,
      Validity validity,
      Duration ttl,
      Warnings warnings,
      Supplier<? extends CompletionStage<?>> renew) {
    Renewer renewer = new Renewer(threads, validity, ttl, warnings, renew);
    renewer.schedule(validity.remainingNanos() - renewer.dueNanos);
    validity.whenEnded(renewer::cancel);
  }

  private synchronized void poll() {
    long remainingNanos = validity.remainingNanos();
    if (validity.hasEnded()) {
      validity.endSoon();
    } else if (remainingNanos > dueNanos) {
      schedule(remainingNanos - dueNanos);
    } else {
      schedule(validity.nanosUntilEnd());
      if (!renewing) {
        renewing = true;
        renew.get().whenComplete((result, failure) -> onRenewalEnded(failure));
      }
    }
  }

  private synchronized void onRenewalEnded(@Nullable Throwable failure) {
    if (failure == null) {
      warnings.onSuccess();
    } else if (!validity.hasEnded()) {
      warnings.onFailure("cannot be renewed, and the client keeps trying", failure);
    }
    renewing = false;
    schedule(Math.min(RETRY_NANOS, validity.nanosUntilEnd()));
  }

  private synchronized void schedule(long delayNanos) {
    cancel();
    timer = threads.schedule(this::poll, delayNanos);
  }

  private synchronized void cancel() {
    if (timer != null) {
      timer.cancel(false);
    }
  }
}
