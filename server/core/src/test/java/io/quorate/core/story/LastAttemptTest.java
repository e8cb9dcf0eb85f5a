package io.quorate.core.story;

import static io.quorate.core.ScriptedCluster.LATE;
import static io.quorate.core.ScriptedCluster.MILLI;
import static io.quorate.core.ScriptedCluster.put;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.TestRequests;
import io.quorate.core.Writes;
import io.quorate.core.Writes.RecordingWaiter;
import io.quorate.core.data.Refusal;
import io.quorate.core.kv.Condition;
import io.quorate.core.queue.WaitingWrite;
import io.quorate.core.store.EntityTags;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The end of a wait at a leader that is cut off. */
final class LastAttemptTest {

  private final Story story = new Story();

  private RecordingWaiter awaitLock(long waitNanos, long pollNanos) {
    var waiter = new RecordingWaiter();
    long now = story.nowNanos();
    var lock = put("lock", new Condition(null, EntityTags.ANY));
    var request = TestRequests.write(List.of(lock), null, 0, 0, waiter);
    var options = new WaitingWrite.Options(0, now + waitNanos, now + pollNanos, LATE, 500 * MILLI);
    story
        .node("n0")
        .node()
        .clients()
        .enqueue(new WaitingWrite(request, options, Writes.IGNORING_LISTENER), now);
    return waiter;
  }

  /** Another node may lead by now, where the lock is free and nobody waits for it. */
  @Test
  void leaderWithoutItsReadLeaseDoesNotReportAnotherWaitersTurn()
      throws ReflectiveOperationException {
    story.execute("start n0 n1 n2");
    story.execute("put lock=1 w=1 at n0");
    awaitLock(LATE, 20 * MILLI);
    story.execute("run 100 ms");
    story.execute("delete lock w=1 at n0");
    story.execute("run 100 ms");
    RecordingWaiter hurried = awaitLock(5_000 * MILLI, LATE);

    story.execute("cut n0 from n1 n2");
    story.execute("run 8000 ms");

    assertThat(hurried.refusals)
        .extracting(Refusal::kind)
        .singleElement()
        .isNotEqualTo(Refusal.Kind.CONDITION_UNMET);
  }
}
