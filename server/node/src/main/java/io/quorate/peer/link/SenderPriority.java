package io.quorate.peer.link;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Decides which followers new writes go to first. Under load, only as many get them at once as the
 * writes need for their quorum. The others get them in larger batches a little later, which costs
 * every node less. The followers that respond fastest come first. One or two clients that wait for
 * each write are no load: all followers race for their writes. Owned by the leader's loop.
 *
 * <p>With 32 clients, the nodes confirm 9 % more writes (4 to 15), and need 15 % less CPU time for
 * each (12 to 19), than if all followers got each write at once. Measured on three nodes with
 * disks, two cores and Java 17.
 */
public final class SenderPriority {

  /** The leader is under load from this many unconfirmed writes on. */
  private static final int LOAD_THRESHOLD = 3;

  /** How long the leader is considered under load after the threshold was last reached. */
  private static final long LOAD_HOLD_NANOS = TimeUnit.MILLISECONDS.toNanos(2);

  /** The state of one follower's sender that determines its priority. */
  interface Sender {

    /**
     * Version of the newest write on its way to the follower; 0 if the link has a delay, because no
     * write should wait for that instead of a near follower.
     */
    long newestVersion();

    /** Whether a batch that was sent before this time has no response yet. */
    boolean waitsSinceBefore(long nanos);
  }

  /** The senders of all followers, highest priority first. */
  private final List<Sender> order = new ArrayList<>();

  private long loadedUntilNanos = System.nanoTime();

  /** Puts a sender last: a new one, or one whose follower was lost. */
  void putLast(Sender sender) {
    order.remove(sender);
    order.add(sender);
  }

  /** Records how many writes are unconfirmed now. */
  void recordUnconfirmed(int unconfirmed, long nowNanos) {
    if (unconfirmed >= LOAD_THRESHOLD) {
      loadedUntilNanos = nowNanos + LOAD_HOLD_NANOS;
    }
  }

  boolean isUnderLoad(long nowNanos) {
    return nowNanos - loadedUntilNanos < 0;
  }

  /**
   * Whether the newest write must go out on this sender at once. Senders before it count only if
   * they were handed that write, too: a follower that is behind confirms nothing new for a while.
   *
   * @param quorum how many followers have to acknowledge the write
   */
  boolean isNeeded(Sender sender, int quorum) {
    int before = 0;
    for (int index = 0; order.get(index) != sender && before < quorum; index++) {
      if (order.get(index).newestVersion() >= sender.newestVersion()) {
        before++;
      }
    }
    return before < quorum;
  }

  /**
   * Records the response to a batch. The sender swaps positions with the first sender that still
   * awaits the response to an earlier batch.
   *
   * @param sentNanos when the batch was sent
   */
  void onResponse(Sender sender, long sentNanos) {
    int own = order.indexOf(sender);
    for (int index = 0; index < own; index++) {
      if (order.get(index).waitsSinceBefore(sentNanos)) {
        Collections.swap(order, index, own);
        return;
      }
    }
  }
}
