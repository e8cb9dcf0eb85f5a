package io.quorate.core.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.data.EpochState;
import io.quorate.core.data.Key;
import io.quorate.core.data.Leadership;
import io.quorate.core.data.Mutation;
import io.quorate.core.data.ProcessIdentity;
import io.quorate.core.data.SnapshotHead;
import io.quorate.core.message.SnapshotChunk;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The heap that a snapshot retains on its sender and on its receiver. */
final class SnapshotMemoryTest {

  private static final int VALUE_BYTES = 100_000;
  private static final int PAIRS = 100;

  private final NodeState state = new NodeState(1 << 30);
  private long version;

  private Mutation put(String key) {
    return new Mutation(Key.of(key), new byte[VALUE_BYTES], 1, ++version);
  }

  private void write(SnapshotReader reader, Mutation... mutations) {
    List.of(mutations).forEach(state::apply);
    reader.onAppended(List.of(mutations));
  }

  private static SnapshotHead head(long since) {
    return new SnapshotHead(new Leadership(1, 1), 1, since, since, 0, EpochState.NONE);
  }

  @Test
  void unsentValueCountsOnlyOnceTheStoreHasReplacedIt() {
    SnapshotReader reader = new SnapshotReader(state, head(0), 1);
    write(reader, put("a"), put("b"), put("c"));
    assertThat(reader.heapBytes()).isBetween(1L, 1_000L);

    long largest = 0;
    while (!reader.nextChunk(ProcessIdentity.NONE).last()) {
      write(reader, put("c"));
      largest = Math.max(largest, reader.heapBytes());
    }

    assertThat(largest).isBetween((long) VALUE_BYTES, VALUE_BYTES + 1_000L);
    assertThat(reader.heapBytes()).isZero();
  }

  @Test
  void finalRoundCountsReplacedValuesUntilTheyAreSent() {
    FinalRound round = new FinalRound();
    round.addEntry(put("a"));
    round.addEntry(put("b"));
    assertThat(round.heapBytes()).isLessThan(1_000);

    round.onReplaced(Key.of("b"));
    round.onReplaced(Key.of("b"));
    round.next();
    assertThat(round.heapBytes()).isBetween((long) VALUE_BYTES, VALUE_BYTES + 1_000L);

    round.next();
    assertThat(round.heapBytes()).isZero();
  }

  @Test
  void snapshotThatExceedsTheHeapLimitIsInstalledInPlace() {
    IncomingSnapshot incoming = state.incoming();
    incoming.setHeapLimit(VALUE_BYTES * 3 / 2);
    incoming.begin(head(++version));

    incoming.receiveMutation(put("a"));
    assertThat(incoming.stagedHeapBytes()).isGreaterThan(VALUE_BYTES);
    assertThat(state.store().keys()).isZero();
    incoming.receiveMutation(put("b"));

    assertThat(incoming.stagedHeapBytes()).isZero();
    assertThat(state.store().keys()).isEqualTo(2);
  }

  /** The smaller limit is exceeded by the keys, and the larger one only by their values. */
  @ParameterizedTest
  @ValueSource(ints = {2_000, 20_000})
  void snapshotUnderBatchesStaysWithinItsLimitAndEndsWithEveryBatchWhole(int limitBytes) {
    Random random = new Random(limitBytes);
    for (int pair = 0; pair < PAIRS; pair++) {
      writePair(pair).forEach(state::apply);
    }
    SnapshotReader reader = new SnapshotReader(state, head(0), 5_000);
    reader.setHeapLimit(limitBytes);
    Map<Key, Long> received = new HashMap<>();

    SnapshotChunk chunk;
    do {
      chunk = reader.nextChunk(ProcessIdentity.NONE);
      chunk.mutations().forEach(sent -> received.merge(sent.key(), sent.version(), Math::max));
      if (chunk.number() < 100) {
        write(reader, writePair(random.nextInt(PAIRS)).toArray(Mutation[]::new));
      }
      assertThat(reader.heapBytes()).isLessThanOrEqualTo(limitBytes);
      assertThat(chunk.number()).isLessThan(1_000);
    } while (!chunk.last());

    for (int pair = 0; pair < PAIRS; pair++) {
      assertThat(received.get(Key.of("b" + pair)))
          .isEqualTo(received.getOrDefault(Key.of("a" + pair), 0L) + 1);
    }
  }

  /** A batch of two values that are small enough to be copied when they are read. */
  private List<Mutation> writePair(int pair) {
    return List.of(
        new Mutation(Key.of("a" + pair), new byte[1_000], 1, ++version),
        new Mutation(Key.of("b" + pair), new byte[1_000], 1, ++version));
  }
}
