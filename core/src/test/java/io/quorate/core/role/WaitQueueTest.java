package io.quorate.core.role;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.Cores;
import io.quorate.core.NoOpOutbox;
import io.quorate.core.Node;
import io.quorate.core.data.Key;
import io.quorate.core.data.Revision;
import io.quorate.core.leader.Condition;
import io.quorate.core.leader.Waiter;
import io.quorate.core.leader.WriteRequest;
import io.quorate.core.state.TestLimits;
import io.quorate.core.store.EntityTags;
import java.util.AbstractList;
import java.util.List;
import org.junit.jupiter.api.Test;

final class WaitQueueTest implements WaitingWrite.Listener {

  private static final int WAITERS = 100;

  private final Node node = Cores.leader(List.of(), 1, new TestLimits().make(), new NoOpOutbox());
  private int evaluations;

  /** The revision of the lock's holder, in a list that counts its uses. */
  private final List<Revision> holder =
      new AbstractList<>() {
        @Override
        public Revision get(int index) {
          evaluations++;
          return new Revision(1, 1);
        }

        @Override
        public int size() {
          return 1;
        }
      };

  @Test
  void waitersJoinPollAndLeaveWithoutScanningTheirLine() {
    var released = new Condition(null, new EntityTags(false, holder));
    var lock = new WriteRequest(Key.of("lock"), new byte[1], released, 0, 1_000, Waiter.NONE);
    node.state().setMembersSupportSequences(true);
    node.tick(0);
    node.propose(lock, 0);
    for (int i = 1; i <= WAITERS; i++) {
      var options = new WaitingWrite.Options(0, 1_000, i, WAITERS, 1_000);
      node.enqueue(new WaitingWrite(lock, options, this), 0);
    }
    assertThat(node.queuedWrites()).isEqualTo(WAITERS);

    for (int now = 1; now <= 2 * WAITERS; now++) {
      node.tick(now);
    }
    assertThat(node.queuedWrites()).isZero();
    assertThat(evaluations).isBetween(WAITERS, 4 * WAITERS);
  }

  @Override
  public void onQueued(long ticket) {}

  @Override
  public void onProposed(long nowNanos) {}

  @Override
  public void onPollEnded() {}

  @Override
  public Waiter onRevoking() {
    return Waiter.NONE;
  }
}
