package io.quorate.core.queue;

import static io.quorate.core.ScriptedCluster.LATE;
import static io.quorate.core.ScriptedCluster.put;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.TestRequests;
import io.quorate.core.Writes.RecordingWaiter;
import io.quorate.core.data.Key;
import io.quorate.core.kv.Change;
import io.quorate.core.kv.Condition;
import io.quorate.core.store.EntityTags;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** What a held write holds up. The simulator checks the order, but not who may go on. */
final class HeldWritesTest {

  private static final int DEFAULT = 1;
  private static final int ALL = 2;

  private final HeldWrites held = new HeldWrites();
  private long arrivals;

  private QueuedWrite hold(int connection, int quorum, Change change) {
    var waiter = new RecordingWaiter();
    waiter.connection = connection;
    var write = new QueuedWrite(TestRequests.write(List.of(change), null, quorum, LATE, waiter));
    write.arrival = ++arrivals;
    held.add(write);
    return write;
  }

  /** Takes the writes that may go while this many followers are connected. */
  private List<QueuedWrite> release(int followers) {
    List<QueuedWrite> released = new ArrayList<>();
    while (true) {
      QueuedWrite next = held.oldest(request -> request.writeQuorum() <= followers);
      if (next == null) {
        return released;
      }
      held.remove(next);
      released.add(next);
    }
  }

  @Test
  void writeHoldsUpNeitherRenewalsNorOtherConnections() {
    QueuedWrite first = hold(1, ALL, put("a"));
    QueuedWrite second = hold(1, DEFAULT, put("a"));
    var present = new Condition(EntityTags.ANY, null);
    QueuedWrite renewal = hold(1, DEFAULT, new Change(Key.of("lock"), null, present, 1_000));
    QueuedWrite other = hold(2, DEFAULT, put("a"));

    assertThat(release(DEFAULT)).containsExactly(renewal, other);
    assertThat(release(ALL)).containsExactly(first, second);
    assertThat(held.isEmpty()).isTrue();
  }

  @Test
  void writeGoesOnOnceTheEarlierOneHasTimedOut() {
    QueuedWrite first = hold(1, ALL, put("a"));
    QueuedWrite second = hold(1, DEFAULT, put("a"));
    QueuedWrite other = hold(2, DEFAULT, put("a"));
    held.remove(first);

    assertThat(release(DEFAULT)).containsExactly(second, other);
  }
}
