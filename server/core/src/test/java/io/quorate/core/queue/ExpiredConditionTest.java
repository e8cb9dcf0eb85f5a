package io.quorate.core.queue;

import static io.quorate.core.ScriptedCluster.LATE;
import static io.quorate.core.ScriptedCluster.MILLI;
import static io.quorate.core.ScriptedCluster.delete;
import static io.quorate.core.ScriptedCluster.put;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.Cores;
import io.quorate.core.NoOpOutbox;
import io.quorate.core.Node;
import io.quorate.core.TestRequests;
import io.quorate.core.Writes;
import io.quorate.core.Writes.RecordingWaiter;
import io.quorate.core.data.Disk;
import io.quorate.core.data.Key;
import io.quorate.core.data.Membership;
import io.quorate.core.data.Mutation;
import io.quorate.core.data.ProcessIdentity;
import io.quorate.core.identity.ClientAccess;
import io.quorate.core.kv.Change;
import io.quorate.core.kv.Condition;
import io.quorate.core.kv.Waiter;
import io.quorate.core.kv.Waiter.Outcome;
import io.quorate.core.state.AvailabilitySettings;
import io.quorate.core.state.LeaderLimits;
import io.quorate.core.state.NodeSettings;
import io.quorate.core.state.NodeState;
import io.quorate.core.state.TestLimits;
import io.quorate.core.state.WallClock;
import io.quorate.core.store.EntityTags;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A waiter keeps waiting if, at its turn, its condition holds only for an expired value. */
final class ExpiredConditionTest {

  private static final long TTL_MILLIS = 1_000;

  private final Node node;
  private final RecordingWaiter waiter = new RecordingWaiter();
  private long nowNanos;
  private long suspendedMillis;

  /**
   * Whether the log is busy after the next record. It has capacity again once a caller has seen
   * that.
   */
  private boolean nextRecordFillsLog;

  private boolean nextRecordFillsDisk;

  ExpiredConditionTest() {
    LeaderLimits limits = new TestLimits().make();
    var state = new NodeState(limits.backlogBytes());
    state.attach(new CatchingUpLog());
    var settings =
        new NodeSettings(
            new ProcessIdentity(1, 1),
            new Membership(List.of("http://leader"), 0, 0, 0, 0),
            0,
            false,
            () -> false,
            1,
            0,
            0,
            AvailabilitySettings.FIXED,
            limits,
            new SuspendedClock(),
            () -> Cores.LEADERSHIP_ID,
            "",
            ClientAccess.UNSPECIFIED);
    node = new Node(settings, state, new NoOpOutbox(), () -> {}, 0);
    node.start(0);
    node.tick(0);
    write(new Change(Key.of("state"), new byte[1], Condition.NONE, TTL_MILLIS));
  }

  private final class CatchingUpLog extends Disk.None {
    private boolean busy;
    private boolean full;

    @Override
    public void stored(Mutation mutation) {
      full |= nextRecordFillsDisk;
      busy = nextRecordFillsLog;
      nextRecordFillsLog = false;
    }

    @Override
    public boolean isFull() {
      return full;
    }

    @Override
    public long freeBytes() {
      long bytes = busy || full ? 0 : Long.MAX_VALUE;
      busy = false;
      return bytes;
    }
  }

  private final class SuspendedClock implements WallClock {
    @Override
    public long millis(long atNanos) {
      return atNanos / MILLI + suspendedMillis;
    }

    @Override
    public long sleptMillis() {
      return suspendedMillis;
    }
  }

  @Test
  void valueExpiredWhileTheMachineWasSuspended() {
    write(put("lock"));
    enqueue();
    suspendedMillis = 2 * TTL_MILLIS;
    write(delete("lock"));
    assertStillWaits();
  }

  @Test
  void logGainsCapacityWhileTheWaiterIsProposed() {
    write(put("lock"));
    enqueue();
    nowNanos = 2 * TTL_MILLIS * MILLI;
    nextRecordFillsLog = true;
    write(delete("lock"));
    assertStillWaits();
  }

  @Test
  void waiterIsRefusedIfAFullDiskKeepsTheExpiredValueFromBeingDeleted() {
    write(put("lock"));
    enqueue();
    nowNanos = 2 * TTL_MILLIS * MILLI;
    nextRecordFillsDisk = true;
    write(delete("lock"));
    assertThat(waiter.refusals).hasSize(1);
    assertThat(waiter.outcomes).isEmpty();
  }

  private void write(Change change) {
    node.clients()
        .propose(TestRequests.write(List.of(change), null, 0, LATE, Waiter.NONE), nowNanos);
  }

  private void enqueue() {
    List<Change> changes =
        List.of(
            put("state", Condition.of(null, null, new byte[1])),
            put("lock", new Condition(null, EntityTags.ANY)));
    var options = new WaitingWrite.Options(0, LATE, LATE, 0, LATE);
    var request = TestRequests.write(changes, null, 0, 0, waiter);
    node.clients().enqueue(new WaitingWrite(request, options, Writes.IGNORING_LISTENER), nowNanos);
  }

  private void assertStillWaits() {
    node.tick(nowNanos);
    assertThat(waiter.refusals).isEmpty();
    assertThat(waiter.outcomes).isEmpty();
    write(put("state"));
    assertThat(waiter.outcomes).containsExactly(Outcome.CONFIRMED);
  }
}
