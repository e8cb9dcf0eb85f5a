package io.quorate.client;

import io.quorate.client.QueueCall.Granted;
import io.quorate.client.QueueCall.NotGranted;
import io.quorate.client.call.Failures;
import io.quorate.client.call.Retries;
import io.quorate.client.lock.Validity;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * One thread's wait for a lock: in the leader's queue, or else by trying again and again. However
 * the wait ends, it leaves no key that nobody holds.
 */
final class LockWait {

  /** Short enough for a proxy's idle timeout, and to get away from a frozen leader. */
  private static final Duration MAX_POLL = Duration.ofSeconds(2);

  /** A poll leaves most of a call's timeout for a failover. */
  private static final int POLLS_PER_TIMEOUT = 4;

  /** How often a waiter outside the queue tries. */
  private static final Duration RETRY = Duration.ofSeconds(1);

  private static final Duration PAUSE_AFTER_DOUBT = Duration.ofMillis(100);

  /** How long a request of the cleanup may delay the end of a wait. */
  private static final Duration CLEANUP_TIMEOUT = Duration.ofSeconds(1);

  private final QuorateClient client;
  private final LockCalls calls;
  private final LockClaim claim;
  private final Duration poll;
  private final QueueCall.Place place;

  /** Whether a write has created the key, or may yet do so, without yielding a lock. */
  private boolean inDoubt;

  LockWait(QuorateClient client, LockCalls calls, Duration wait) {
    this.client = client;
    this.calls = calls;
    this.claim = calls.claim();
    this.poll = Collections.min(List.of(MAX_POLL, calls.timeout().dividedBy(POLLS_PER_TIMEOUT)));
    this.place = new QueueCall.Place(wait, poll);
  }

  /**
   * Null if others hold the lock for all of the wait.
   *
   * @param onWaitEnded runs before the cleanup, which hides the thread's interrupt while it lasts
   */
  @Nullable FencedLock acquire(Runnable onWaitEnded) {
    FencedLock lock = null;
    try {
      do {
        lock = place.isOver() ? tryOnce() : waitOnce();
      } while (lock == null && !place.isOver());
      return lock;
    } finally {
      onWaitEnded.run();
      if (inDoubt) {
        cleanUp(lock);
      }
    }
  }

  private @Nullable FencedLock waitOnce() {
    long sentNanos = System.nanoTime();
    QueueCall.Result result;
    try {
      result = calls.queue(place);
    } catch (UnknownOutcomeException undecided) {
      inDoubt = true;
      return orPause(tryOnce(), PAUSE_AFTER_DOUBT);
    }
    if (result instanceof Granted granted) {
      FencedLock lock = accept(granted.write(), sentNanos);
      return lock != null ? lock : tryOnce();
    }
    return switch ((NotGranted) result) {
      case STILL_QUEUED -> adopt();
      case HELD -> orPause(adopt(), RETRY);
      case QUEUE_FULL -> orPause(tryOnce(), RETRY);
    };
  }

  /** Takes the lock if a write in doubt has created its key. */
  private @Nullable FencedLock adopt() {
    return inDoubt && calls.ownRevision() != null ? tryOnce() : null;
  }

  private @Nullable FencedLock orPause(@Nullable FencedLock lock, Duration pause) {
    if (lock != null || place.isOver()) {
      return lock;
    }
    try {
      TimeUnit.NANOSECONDS.sleep(place.remaining(pause).toNanos());
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
      throw Failures.interrupted();
    }
    return place.isOver() ? tryOnce() : null;
  }

  /**
   * Null if another client holds the lock. A key that is already this claim's is written again,
   * which restarts its time to live, and keeps the leader from revoking it.
   */
  private @Nullable FencedLock tryOnce() {
    Retries retries = new Retries(calls.timeout().multipliedBy(2));
    do {
      Optional<KeyValue> held = calls.get();
      if (held.isPresent() && !claim.owns(held.get())) {
        return null;
      }
      Operation put =
          held.isEmpty() ? claim.put().ifAbsent() : claim.put().ifMatch(held.get().revision());
      long sentNanos = System.nanoTime();
      try {
        FencedLock lock = accept(calls.write(put), sentNanos);
        if (lock != null) {
          return lock;
        }
      } catch (UnknownOutcomeException undecided) {
        inDoubt = true;
      } catch (ConditionFailedException overtaken) {
        // The next round reads who holds the lock.
      }
    } while (retries.pause());
    throw new UnavailableException(
        "writes are too slow to take the lock "
            + claim.name()
            + " for "
            + claim.ttl().toMillis()
            + " ms");
  }

  /**
   * The lock that a write has taken; null if too little of its validity is left. That begins when
   * the request was sent, because the client cannot know when its turn came.
   */
  private @Nullable FencedLock accept(WriteResult written, long sentNanos) {
    boolean wasInDoubt = inDoubt;
    inDoubt = true;
    if (written.required() == 0 && client.status().nodes().size() > 1) {
      throw new IllegalArgumentException(
          "a lock with w=0 can get a second holder in a failover; use a quorum of 1 or more");
    }
    Validity validity =
        new Validity(claim.ttl(), sentNanos, calls.dispatcher().threads().callbacks());
    if (validity.remainingNanos() <= claim.ttl().toNanos() / 2) {
      return null;
    }
    inDoubt = wasInDoubt;
    return new FencedLock(calls, written.revision(), validity, inDoubt).start();
  }

  private void cleanUp(@Nullable FencedLock lock) {
    if (lock == null) {
      Cleanup.run(() -> calls.withTimeout(CLEANUP_TIMEOUT).release(null));
    }
    // A proxy may keep a request in the queue until its poll ends.
    calls
        .dispatcher()
        .threads()
        .schedule(
            () -> {
              if (lock == null || lock.releaser().isReleased()) {
                calls.releaseAsync();
              }
            },
            poll.plus(RETRY).toNanos());
  }
}
