package io.quorate.client;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * One client's claim to a lock.
 *
 * @param owner the value of the lock's key while this claim holds it
 */
record LockClaim(String name, String owner, Duration ttl, Quorum quorum) {
  /** A waiter reads the key at least this often, in case its watch lags. */
  private static final Duration POLL = Duration.ofSeconds(1);

  static LockClaim of(String name, Duration ttl, Quorum quorum) {
    if (ttl.compareTo(Duration.ofSeconds(1)) < 0 || ttl.toDays() > 365) {
      throw new IllegalArgumentException("the time to live of a lock is from a second to a year");
    }
    return new LockClaim(
        name,
        "lock " + UUID.randomUUID() + " of process " + ProcessHandle.current().pid(),
        ttl,
        quorum);
  }

  Operation put() {
    return Operation.put(name, owner).ttl(ttl);
  }

  boolean owns(KeyValue entry) {
    return entry.text().equals(owner);
  }

  /** Takes the lock, unless others hold it for all of {@code wait}. */
  Optional<FencedLock> acquire(QuorateClient client, LockCalls calls, Duration wait)
      throws InterruptedException {
    long startNanos = System.nanoTime();
    FencedLock lock = tryOnce(client, calls);
    if (lock != null || wait.isZero()) {
      return Optional.ofNullable(lock);
    }
    Semaphore released = new Semaphore(0);
    Watch watch =
        client.watchKey(
            name,
            events -> {
              if (events.get(0).type() != Event.Type.PUT) {
                released.release();
              }
            });
    try (watch) {
      while (true) {
        released.drainPermits();
        lock = tryOnce(client, calls);
        Duration left = wait.minusNanos(System.nanoTime() - startNanos);
        if (lock != null || left.isNegative()) {
          return Optional.ofNullable(lock);
        }
        released.tryAcquire(Collections.min(List.of(left, POLL)).toNanos(), TimeUnit.NANOSECONDS);
      }
    }
  }

  /** Null if another client holds the lock. */
  private @Nullable FencedLock tryOnce(QuorateClient client, LockCalls calls) {
    Retries retries = new Retries(client.timeout().multipliedBy(2));
    do {
      Optional<KeyValue> held = calls.get(name);
      if (held.isPresent() && !owns(held.get())) {
        return null;
      }
      long sentNanos = System.nanoTime();
      try {
        var written =
            calls.write(
                held.isEmpty() ? put().ifAbsent() : put().ifMatch(held.get().revision()), quorum);
        Revision acquired = written.revision();
        if (written.required() == 0 && client.status().nodes().size() > 1) {
          calls.write(Operation.delete(name).ifMatch(acquired), quorum);
          throw new IllegalArgumentException(
              "a lock with w=0 can get a second holder in a failover; use a quorum of 1 or more");
        }
        Validity lease = new Validity(ttl, sentNanos);
        // After a slow write, too little time is left, and the next round starts the lease afresh.
        if (lease.remainingNanos() > ttl.toNanos() / 2) {
          return new FencedLock(calls, this, acquired, lease).start();
        }
      } catch (ConditionFailedException | UnknownOutcomeException undecided) {
        // The next round reads who holds the lock.
      }
    } while (retries.pause());
    throw new UnavailableException(
        "writes are too slow to take the lock " + name + " for " + ttl.toMillis() + " ms");
  }
}
