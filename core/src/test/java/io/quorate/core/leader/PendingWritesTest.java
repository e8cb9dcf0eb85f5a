package io.quorate.core.leader;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.Writes;
import io.quorate.core.data.Key;
import io.quorate.core.leader.Waiter.Outcome;
import java.util.SplittableRandom;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

final class PendingWritesTest {

  private final PendingWrites pending = new PendingWrites();
  private final Writes.RecordingWaiter early = new Writes.RecordingWaiter();
  private final Writes.RecordingWaiter late = new Writes.RecordingWaiter();
  private final Write first = Writes.withWaiter("a", 10, 1, 1, 200, late);
  private final Write second = Writes.withWaiter("b", 10, 2, 1, 100, early);

  @Test
  void writeCompletesAsUnconfirmedExactlyAtItsDeadline() {
    pending.add(first);
    pending.add(second);
    pending.expire(99);
    assertThat(early.outcomes).isEmpty();
    pending.expire(100);
    assertThat(early.outcomes).containsExactly(Outcome.UNCONFIRMED);
    assertThat(late.outcomes).isEmpty();
    pending.expire(1_000);
    assertThat(early.outcomes).hasSize(1);
    assertThat(late.outcomes).containsExactly(Outcome.UNCONFIRMED);
  }

  @Test
  void overdueWritesStayPendingAndAreCountedSeparately() {
    pending.add(first);
    pending.add(second);
    pending.expire(150);
    assertThat(pending.waiting()).isOne();
    assertThat(pending.overdue()).isOne();
    assertThat(pending.get(2)).isSameAs(second);
    pending.remove(second);
    assertThat(pending.overdue()).isZero();
    assertThat(pending.sizeBytes()).isEqualTo(first.sizeBytes());
    pending.remove(second);
    assertThat(pending.waiting()).isOne();
  }

  @Test
  void laterDeadlineStillAppliesAfterTheEarliestWriteIsRemoved() {
    pending.add(second);
    pending.remove(second);
    pending.add(first);
    pending.expire(150);
    assertThat(late.outcomes).isEmpty();
    pending.expire(200);
    assertThat(late.outcomes).containsExactly(Outcome.UNCONFIRMED);
  }

  @Test
  void oldestWriteAndRangesFollowVersionOrder() {
    pending.add(first);
    pending.add(second);
    pending.add(Writes.put("a", 1, 7));
    assertThat(pending.oldest()).isSameAs(first);
    assertThat(pending.between(1, 6)).containsExactly(second);
    assertThat(pending.hasOlder(Key.of("a"), 7)).isTrue();
    assertThat(pending.hasOlder(Key.of("a"), 1)).isFalse();
    assertThat(pending.hasOlder(Key.of("c"), 9)).isFalse();
  }

  @Test
  void pendingWritesMatchAPlainMapAfterRandomOperations() {
    for (long seed = 1; seed <= 50; seed++) {
      SplittableRandom random = new SplittableRandom(seed);
      PendingWrites writes = new PendingWrites();
      TreeMap<Long, Write> model = new TreeMap<>();
      for (long version = 1; version <= 2_000; version++) {
        Write write = Writes.put("k", 1, version);
        writes.add(write);
        model.put(version, write);
        while (random.nextInt(40) > 0 && model.size() > random.nextInt(1, 300)) {
          long from = random.nextInt(30) == 0 ? 0 : Math.min(version - 20, model.lastKey());
          Write done = model.ceilingEntry(Math.max(from, model.firstKey())).getValue();
          writes.remove(done);
          model.remove(done.version());
        }
        long lookedUp = random.nextLong(1, version + 2);
        assertThat(writes.get(lookedUp)).as("seed %s", seed).isSameAs(model.get(lookedUp));
        assertThat(writes.waiting()).isEqualTo(model.size());
        assertThat(writes.oldest())
            .isSameAs(model.isEmpty() ? null : model.firstEntry().getValue());
      }
      assertThat(writes.between(0, Long.MAX_VALUE)).containsExactlyElementsOf(model.values());
    }
  }

  @Test
  void abandonCompletesEachWaitingWriteOnceAsUnknown() {
    pending.add(first);
    pending.add(second);
    pending.expire(100);
    pending.abandon();
    assertThat(early.outcomes).containsExactly(Outcome.UNCONFIRMED);
    assertThat(late.outcomes).containsExactly(Outcome.UNKNOWN);
    first.confirm();
    assertThat(late.outcomes).hasSize(1);
  }

  @Test
  void writesAreCountedByTheirQuorum() {
    Write local = Writes.withWaiter("c", 10, 3, 0, 100, early);
    pending.add(first);
    pending.add(local);
    assertThat(pending.countWithQuorum(0)).isOne();
    pending.remove(local);
    assertThat(pending.countWithQuorum(0)).isZero();
  }
}
