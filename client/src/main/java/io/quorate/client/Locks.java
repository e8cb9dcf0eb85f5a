package io.quorate.client;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** The locks that one client holds or waits for, and its elections. Thread-safe. */
final class Locks {

  static final Duration FOREVER = Duration.ofDays(Integer.MAX_VALUE);

  private final Set<FencedLock> held = ConcurrentHashMap.newKeySet();
  private final Set<LeaderElection> elections = ConcurrentHashMap.newKeySet();

  /** The waiting threads, and the end of each wait. Guarded by this, like the next field. */
  private final Map<Thread, CompletableFuture<@Nullable Void>> waiting = new HashMap<>();

  private boolean closed;

  Optional<FencedLock> acquire(String name, LockWait wait) throws InterruptedException {
    CompletableFuture<@Nullable Void> ended = enter();
    try {
      FencedLock lock = wait.acquire();
      if (lock != null) {
        held.add(lock);
        lock.ended().thenRun(() -> held.remove(lock));
      }
      checkOpen();
      return Optional.ofNullable(lock);
    } catch (UnavailableException | InterruptedException failed) {
      checkOpen();
      if (Thread.interrupted()) {
        throw new InterruptedException("interrupted while waiting for the lock " + name);
      }
      throw failed;
    } finally {
      leave();
      ended.complete(null);
    }
  }

  private synchronized CompletableFuture<@Nullable Void> enter() {
    checkOpen();
    return waiting.computeIfAbsent(Thread.currentThread(), thread -> new CompletableFuture<>());
  }

  private synchronized void leave() {
    waiting.remove(Thread.currentThread());
    if (closed) {
      Thread.interrupted(); // clears the interrupt from close(), which is not the application's
    }
  }

  private synchronized void checkOpen() {
    if (closed) {
      throw UnavailableException.closed();
    }
  }

  synchronized LeaderElection start(LeaderElection election) {
    checkOpen();
    elections.add(election);
    election.done().whenComplete((result, failure) -> elections.remove(election));
    return election.start();
  }

  /** Ends the waits first, so that none gets a lock when the client can no longer release it. */
  void close() {
    List<CompletableFuture<@Nullable Void>> waits;
    synchronized (this) {
      closed = true;
      elections.forEach(LeaderElection::stop);
      waiting.keySet().forEach(Thread::interrupt);
      waits = List.copyOf(waiting.values());
    }
    waits.forEach(CompletableFuture::join);
    elections.forEach(LeaderElection::close);
    held.forEach(FencedLock::close);
  }
}
