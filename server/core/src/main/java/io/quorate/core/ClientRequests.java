package io.quorate.core;

import io.quorate.core.data.Key;
import io.quorate.core.data.Revision;
import io.quorate.core.kv.KeyWaiters;
import io.quorate.core.kv.WriteRequest;
import io.quorate.core.queue.WaitingWrite;
import io.quorate.core.queue.WriteQueue;
import io.quorate.core.view.VersionWaitOutcome;
import java.util.function.Consumer;

/** The entry points of a {@link Node} for the writes of clients, and for reads that wait. */
public final class ClientRequests {

  private final Steps steps;
  private final WriteQueue queue;
  private final CommitNotifier notifier;
  private final FailStop failStop;

  ClientRequests(Steps steps, WriteQueue queue, CommitNotifier notifier) {
    this.steps = steps;
    this.queue = queue;
    this.notifier = notifier;
    this.failStop = steps.failStop();
  }

  /**
   * Puts or deletes keys. The waiter gets the outcome, possibly before this method returns. No
   * later write of the same connection overtakes the write, except a renewal. If the write waits
   * for its turn, no later write of its keys does either.
   */
  public void propose(WriteRequest request, long nowNanos) {
    failStop.enter();
    try {
      queue.submit(request, nowNanos);
      steps.advance(nowNanos);
      failStop.exit();
    } catch (Throwable bug) {
      failStop.fail(bug);
      throw bug;
    }
  }

  /** Proposes a write once its conditions hold, after the waiting writes that came before it. */
  public void enqueue(WaitingWrite write, long nowNanos) {
    steps.run(nowNanos, () -> queue.submit(write, nowNanos));
  }

  /**
   * Refuses a waiting write, unless its turn has come.
   *
   * @param abandoned whether its client will never get the outcome. A lock that the write has taken
   *     is then released
   */
  public void withdraw(WaitingWrite write, boolean abandoned, long nowNanos) {
    steps.run(
        nowNanos, abandoned ? () -> queue.abandon(write, nowNanos) : () -> queue.withdraw(write));
  }

  /** The places that waiting writes take in the queue. */
  public int queuedWrites() {
    return queue.places();
  }

  /** Whether writes wait for long, because the followers take less than the clients write. */
  public boolean isCongested(long nowNanos) {
    return queue.isCongested(nowNanos);
  }

  /** Counts the writes that wait for this key, and lists up to {@code limit} of them. */
  public KeyWaiters waiters(Key key, int limit) {
    return queue.waiters(key, limit);
  }

  /**
   * Waits until this node has reached the revision, and calls back once with the outcome. On a
   * leader, the revision itself must be confirmed. On any other node, every version through the
   * revision must be applied.
   *
   * @param requestBytes the heap that the callback retains
   * @return cancels the wait if run on this node's thread; has no effect after the callback
   */
  public Runnable awaitVersion(
      Revision revision,
      long deadlineNanos,
      long requestBytes,
      Consumer<VersionWaitOutcome> callback,
      long nowNanos) {
    Runnable cancel =
        failStop.call(
            () -> notifier.await(revision, deadlineNanos, requestBytes, callback, nowNanos));
    return () -> failStop.run(cancel);
  }

  /**
   * Waits briefly for the renewal of this leader's read lease.
   *
   * @param requestBytes the heap that the callback retains
   * @param callback called once, with whether the read lease holds
   */
  public void awaitReadLease(
      long deadlineNanos, long requestBytes, Consumer<Boolean> callback, long nowNanos) {
    failStop.run(() -> notifier.awaitReadLease(deadlineNanos, requestBytes, callback, nowNanos));
  }

  /** On a leader, deletes this key's value ahead of the others if it has expired. */
  public void deleteIfExpired(Key key, long nowNanos) {
    steps.run(nowNanos, () -> queue.deleteIfExpired(key, nowNanos));
  }
}
