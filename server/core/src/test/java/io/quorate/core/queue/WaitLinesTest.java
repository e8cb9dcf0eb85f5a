package io.quorate.core.queue;

import static io.quorate.core.ScriptedCluster.LATE;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.ScriptedCluster;
import io.quorate.core.TestRequests;
import io.quorate.core.Writes;
import io.quorate.core.data.Key;
import io.quorate.core.data.Revision;
import io.quorate.core.kv.Change;
import io.quorate.core.kv.Condition;
import io.quorate.core.kv.Waiter;
import io.quorate.core.state.TestLimits;
import io.quorate.core.store.EntityTags;
import io.quorate.core.store.Store;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Compares the indexes with a scan of all waiters, for random conditions and writes. */
@Tag("slow")
final class WaitLinesTest {

  private static final long SEED = 1;
  private static final int STEPS = 20_000;
  private static final int KEYS = 4;
  private static final int MAX_WAITERS = 40;

  private final SplittableRandom random = new SplittableRandom(SEED);
  private final ScriptedCluster cluster = new ScriptedCluster(1, new TestLimits());
  private final Store store = cluster.leader.store();
  private final WaitLines lines = new WaitLines(store);
  private final TreeSet<QueuedWrite> waiters = new TreeSet<>(QueuedWrite.ORDER);

  @Test
  void nextIsTheEarliestWaiterWhoseConditionsHold() {
    int served = 0;
    for (int step = 0; step < STEPS; step++) {
      if (random.nextInt(3) == 0) {
        write();
      } else if (waiters.size() < MAX_WAITERS) {
        join(step);
      } else {
        leave(List.copyOf(waiters).get(random.nextInt(waiters.size())));
      }
      if (random.nextInt(500) == 0) {
        lines.retryAll();
      }
      while (random.nextInt(4) > 0) {
        QueuedWrite next = lines.next();
        assertThat(next)
            .as("step %d of seed %d", step, SEED)
            .isSameAs(waiters.stream().filter(this::isReady).findFirst().orElse(null));
        if (next != null) {
          served++;
          leave(next);
          write();
        }
      }
    }
    assertThat(served).isGreaterThan(STEPS / 10);
    List.copyOf(waiters).forEach(this::leave);
    assertThat(lines.isEmpty()).isTrue();
  }

  private boolean isReady(QueuedWrite write) {
    return write.request.changes().stream()
        .allMatch(change -> change.condition().holds(store.newest(change.key())));
  }

  private void write() {
    Key key = drawKey();
    byte[] value = random.nextBoolean() ? null : drawValue();
    cluster.write(1, LATE, new Change(key, value, Condition.NONE, 0));
    if (lines.involves(key)) {
      lines.onChanged(key);
    }
  }

  private void join(int step) {
    List<Change> changes = new ArrayList<>();
    for (int count = random.nextInt(1, KEYS); count > 0; count--) {
      changes.add(new Change(drawKey(), null, drawCondition(), 0));
    }
    var write =
        new WaitingWrite(
            TestRequests.write(changes, null, 1, 0, Waiter.NONE),
            new WaitingWrite.Options(0, LATE, LATE, 0, LATE),
            Writes.IGNORING_LISTENER);
    write.ticket = (long) step - random.nextInt(100);
    write.arrival = step;
    waiters.add(write);
    lines.add(write);
  }

  private void leave(QueuedWrite write) {
    waiters.remove(write);
    lines.remove(write);
  }

  private Key drawKey() {
    return Key.of("key" + random.nextInt(KEYS));
  }

  private byte[] drawValue() {
    return new byte[random.nextInt(2)];
  }

  private Condition drawCondition() {
    Condition condition =
        Condition.of(drawTags(), drawTags(), random.nextInt(4) == 0 ? drawValue() : null);
    return condition.isNone() ? new Condition(null, EntityTags.ANY) : condition;
  }

  private @Nullable EntityTags drawTags() {
    long last = cluster.leader.state().lastVersion();
    return switch (random.nextInt(8)) {
      case 0 -> EntityTags.ANY;
      case 1 ->
          new EntityTags(
              false,
              random.longs(4, last - 4, last + 8).mapToObj(each -> new Revision(1, each)).toList());
      default -> null;
    };
  }
}
