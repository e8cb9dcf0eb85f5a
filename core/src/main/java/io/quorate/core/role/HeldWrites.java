package io.quorate.core.role;

import io.quorate.core.data.Refusal;
import io.quorate.core.leader.WriteRequest;
import io.quorate.core.state.LeaderLimits;
import java.util.ArrayDeque;
import java.util.HashSet;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Writes that arrived during a change of leadership. They have no version yet, and wait in order of
 * arrival.
 */
public final class HeldWrites {

  /** What a write waits for. */
  record Quorum(int followers, int zones) {}

  private final LeaderLimits limits;
  private final ArrayDeque<WriteRequest> oldestFirst = new ArrayDeque<>();
  private long sizeBytes;

  /** The distinct quorums of the held writes. */
  private final Set<Quorum> quorums = new HashSet<>();

  public HeldWrites(LeaderLimits limits) {
    this.limits = limits;
  }

  public boolean isEmpty() {
    return oldestFirst.isEmpty();
  }

  public void hold(WriteRequest write) {
    if (oldestFirst.size() >= limits.waitingWrites()) {
      refuse(
          write,
          oldestFirst.size() + " writes wait for a change of leadership, which is the limit");
    } else if (sizeBytes >= limits.pendingBytes()) {
      refuse(
          write,
          "writes that wait for a change of leadership take "
              + sizeBytes
              + " bytes of "
              + limits.pendingBytes());
    } else {
      add(write);
    }
  }

  private static void refuse(WriteRequest write, String reason) {
    write.waiter().refused(new Refusal(Refusal.Kind.TOO_MANY_WAITING, reason));
  }

  private void add(WriteRequest write) {
    oldestFirst.add(write);
    quorums.add(new Quorum(write.writeQuorum(), write.zones()));
    sizeBytes += write.sizeBytes();
  }

  int size() {
    return oldestFirst.size();
  }

  /** Bytes of the keys and values. */
  long sizeBytes() {
    return sizeBytes;
  }

  /**
   * Whether the condition holds for the quorum of every held write. Does not depend on the number
   * of writes.
   */
  boolean allQuorumsMatch(Predicate<Quorum> condition) {
    return quorums.stream().allMatch(condition);
  }

  /**
   * Passes on the writes that need not wait any longer, oldest first. The rest keep their order.
   */
  public void release(Predicate<WriteRequest> mustWait, Consumer<WriteRequest> dispatch) {
    quorums.clear();
    for (int left = oldestFirst.size(); left > 0; left--) {
      WriteRequest write = oldestFirst.remove();
      sizeBytes -= write.sizeBytes();
      if (mustWait.test(write)) {
        add(write);
      } else {
        dispatch.accept(write);
      }
    }
  }

  /** Refuses the writes whose deadline has passed. */
  public void expire(long nowNanos, String reason) {
    release(
        write -> write.deadlineNanos() > nowNanos,
        write -> write.waiter().refused(new Refusal(Refusal.Kind.NOT_LEADING, reason)));
  }
}
