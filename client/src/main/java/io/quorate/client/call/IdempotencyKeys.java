package io.quorate.client.call;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Issues the values of {@code Idempotency-Key} for one client. Thread-safe.
 *
 * <p>A sequenced key has the client's ID, a slot that one open write holds, and a sequence number.
 * The cluster keeps one record per slot, however many writes use it. A cluster without slots takes
 * only random keys, of which it keeps a limited number.
 */
final class IdempotencyKeys {
  private static final int MAX_SLOTS = 65_536;

  /** How long a kind of key is avoided after the leader has refused one. */
  private static final long PAUSE_NANOS = TimeUnit.SECONDS.toNanos(1);

  /** A stack, so that few slots are used, and a write that has waited for another gets its slot. */
  private final Deque<Integer> freeSlots = new ArrayDeque<>();

  /** Null until the first write, because a secure random generator is slow to start. */
  private @Nullable String clientId;

  private int slots;
  private long sequence;

  /** The cluster's clock minus this machine's. */
  private long clockOffsetMillis;

  private long sequencedResumeNanos = System.nanoTime();
  private long randomResumeNanos = System.nanoTime();

  synchronized int acquireSlot() {
    return freeSlots.isEmpty() ? slots++ : freeSlots.pop();
  }

  synchronized void releaseSlot(int slot) {
    freeSlots.push(slot);
  }

  /** A new sequenced key; null just after the leader has refused one. */
  synchronized @Nullable String nextSequenced(int slot) {
    if (slot >= MAX_SLOTS || System.nanoTime() - sequencedResumeNanos < 0) {
      return null;
    }
    if (clientId == null) {
      clientId = UUID.randomUUID().toString().replace("-", "");
    }
    sequence++;
    return "client="
        + clientId
        + " slot="
        + slot
        + " seq="
        + sequence
        + " time="
        + (System.currentTimeMillis() + clockOffsetMillis);
  }

  synchronized void onSequenceRefused() {
    sequencedResumeNanos = System.nanoTime() + PAUSE_NANOS;
  }

  synchronized void onClusterTime(long millis) {
    clockOffsetMillis = millis - System.currentTimeMillis();
  }

  /** A new random key; null just after the leader has had no space for one. */
  synchronized @Nullable String nextRandom() {
    return System.nanoTime() - randomResumeNanos >= 0 ? UUID.randomUUID().toString() : null;
  }

  synchronized void onRandomRefused() {
    randomResumeNanos = System.nanoTime() + PAUSE_NANOS;
  }
}
