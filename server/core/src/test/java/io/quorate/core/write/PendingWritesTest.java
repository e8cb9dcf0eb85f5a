package io.quorate.core.write;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.Writes;
import io.quorate.core.data.Key;
import java.util.List;
import java.util.SplittableRandom;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

final class PendingWritesTest {

  private final PendingWrites pending = new PendingWrites();
  private final Write first = write("a", 1, 1);
  private final Write second = write("b", 2, 1);

  private static Write write(String key, long version, int writeQuorum) {
    return new Write(List.of(Writes.mutation(key, "value", 1, version)), writeQuorum);
  }

  @Test
  void overdueWritesStayPendingAndAreCountedSeparately() {
    pending.add(first);
    pending.add(second);
    pending.markOverdue(second);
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
  void oldestWriteAndRangesFollowVersionOrder() {
    pending.add(first);
    pending.add(second);
    pending.add(write("a", 7, 1));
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
        Write write = write("k", version, 1);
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
  void writesAreCountedByTheirQuorum() {
    Write local = write("c", 3, 0);
    pending.add(first);
    pending.add(local);
    assertThat(pending.countWithQuorum(0)).isOne();
    pending.remove(local);
    assertThat(pending.countWithQuorum(0)).isZero();
  }
}
