package io.quorate.client;

import io.quorate.client.http.Threads;
import java.time.Duration;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Renews a lock or a lease until its {@link Validity} ends, and ends that on time even while a
 * renewal is blocked. All renewers share one timer thread, which runs no code of the application.
 * Thread-safe.
 */
final class Renewer {

  private static final int RENEWALS_PER_TTL = 3;
  private static final long RETRY_NANOS = TimeUnit.MILLISECONDS.toNanos(100);
  private static final long IDLE_SECONDS = 10;
  private static final ScheduledExecutorService TIMER = newTimer();

  private final Validity validity;
  private final Supplier<? extends CompletionStage<?>> renew;

  /** A renewal is due when only this much of the validity remains. */
  private final long dueNanos;

  /** The next {@link #poll}. Guarded by this, like the next field. */
  private @Nullable Future<?> timer;

  private boolean renewing;

  private Renewer(Validity validity, Duration ttl, Supplier<? extends CompletionStage<?>> renew) {
    this.validity = validity;
    this.renew = renew;
    this.dueNanos = ttl.minus(ttl.dividedBy(RENEWALS_PER_TTL)).toNanos();
  }

  private static ScheduledExecutorService newTimer() {
    var timer = new ScheduledThreadPoolExecutor(1, task -> Threads.daemon("renewer", task));
    timer.setRemoveOnCancelPolicy(true);
    timer.setKeepAliveTime(IDLE_SECONDS, TimeUnit.SECONDS);
    timer.allowCoreThreadTimeOut(true);
    return timer;
  }

  /**
   * Starts renewing.
   *
   * @param renew starts one renewal without blocking. Unless the renewal extends or ends the
   *     validity, another one follows shortly
   */
  static void start(Validity validity, Duration ttl, Supplier<? extends CompletionStage<?>> renew) {
    Renewer renewer = new Renewer(validity, ttl, renew);
    renewer.schedule(validity.remainingNanos() - renewer.dueNanos);
    validity.ended().thenRun(renewer::cancel);
  }

  private synchronized void poll() {
    long remainingNanos = validity.remainingNanos();
    if (validity.hasEnded()) {
      Callbacks.SHARED.executeFirst(validity::end);
    } else if (remainingNanos > dueNanos) {
      schedule(remainingNanos - dueNanos);
    } else {
      schedule(validity.nanosUntilEnd());
      if (!renewing) {
        renewing = true;
        renew.get().whenComplete((result, failure) -> onRenewalEnded());
      }
    }
  }

  private synchronized void onRenewalEnded() {
    renewing = false;
    schedule(Math.min(RETRY_NANOS, validity.nanosUntilEnd()));
  }

  private synchronized void schedule(long delayNanos) {
    cancel();
    timer = TIMER.schedule(this::poll, delayNanos, TimeUnit.NANOSECONDS);
  }

  private synchronized void cancel() {
    if (timer != null) {
      timer.cancel(false);
    }
  }
}
