package io.quorate.peer.link;

import io.netty.channel.EventLoop;
import io.quorate.core.data.Mutation;
import io.quorate.peer.link.DelayedMutations.Due;
import java.util.ArrayDeque;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Lets the senders to all followers send in the same turn of the loop, by one task for all of them.
 * Owned by the leader's loop.
 */
public final class FlushScheduler {

  private final EventLoop loop;
  private final Runnable onSent;
  private final Runnable flush = this::flush;
  private final ArrayDeque<BatchSender> ready = new ArrayDeque<>();
  private boolean scheduled;

  /** The latest write without a delay. */
  private Due latest = new Due(List.of(), 0);

  /** The size of {@link #latest}. */
  private long latestBytes;

  /** The newest version that came due without a delay. */
  private long dueVersion;

  /** The newest version that any sender has sent or dropped. */
  private long sentVersion;

  /**
   * @param onSent called when a write has left for its first follower
   */
  public FlushScheduler(EventLoop loop, Runnable onSent) {
    this.onSent = onSent;
    this.loop = loop;
  }

  EventLoop loop() {
    return loop;
  }

  /**
   * The write, due now. All senders get the same list, one after the other, and share the result.
   */
  @SuppressWarnings("ReferenceEquality") // an equal list from another call is a different write
  Due dueNow(List<Mutation> write) {
    if (latest.write() != write) {
      latest = new Due(write, System.nanoTime());
      dueVersion = Math.max(dueVersion, write.get(write.size() - 1).version());
      latestBytes = 0;
      for (int i = 0; i < write.size(); i++) {
        latestBytes += write.get(i).sizeBytes();
      }
    }
    return latest;
  }

  long newestWriteBytes() {
    return latestBytes;
  }

  boolean isNewestWriteUnsent() {
    return sentVersion < dueVersion;
  }

  /** A sender has sent or dropped writes through this version. */
  void onSent(long version) {
    if (version > sentVersion) {
      sentVersion = version;
      onSent.run();
    }
  }

  /** Lets the sender send after everything that comes due in this turn. */
  void thisTurn(BatchSender sender) {
    ready.add(sender);
    if (!scheduled) {
      scheduled = true;
      loop.execute(flush);
    }
  }

  /**
   * Lets the sender send in the next turn, when the loop has handled what clients have sent by
   * then.
   */
  void nextTurn(BatchSender sender) {
    ready.add(sender);
    if (!scheduled) {
      scheduled = true;
      loop.schedule(flush, 0, TimeUnit.NANOSECONDS);
    }
  }

  private void flush() {
    scheduled = false;
    for (int left = ready.size(); left > 0; left--) {
      ready.remove().flush();
    }
  }
}
