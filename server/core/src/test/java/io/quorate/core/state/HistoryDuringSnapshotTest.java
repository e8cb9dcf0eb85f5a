package io.quorate.core.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.data.Key;
import io.quorate.core.data.Mutation;
import java.util.BitSet;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Appends and a snapshot of every write deliver the same writes, interleaved at random. */
final class HistoryDuringSnapshotTest {

  private static final int LIMIT_BYTES = 10_000;
  private static final int SEEDS = 500;

  @ParameterizedTest
  @CsvSource({"false,false", "false,true", "true,false", "true,true"})
  void historyHasEveryWriteSinceItsBeginning(boolean abandoned, boolean shortOfMemory) {
    for (int seed = 0; seed < SEEDS; seed++) {
      Follower follower = new Follower(new SplittableRandom(seed));
      follower.catchUp(abandoned, shortOfMemory);

      Backlog backlog = follower.history.backlog();
      assertThat(backlog.last()).as("seed %d", seed).isEqualTo(follower.last);
      assertThat(LongStream.rangeClosed(backlog.first(), backlog.last()))
          .as("seed %d", seed)
          .allMatch(version -> backlog.get(version) != null);
      long total = follower.writes.stream().mapToLong(Mutation::sizeBytes).sum();
      if (total <= LIMIT_BYTES && !shortOfMemory) {
        assertThat(backlog.first()).as("seed %d", seed).isEqualTo(1);
      }
    }
  }

  private static final class Follower {
    final History history = new History(LIMIT_BYTES);
    final int last;
    final List<Mutation> writes;
    private final SplittableRandom random;
    private final BitSet applied = new BitSet();

    Follower(SplittableRandom random) {
      this.random = random;
      last = random.nextInt(20, 140);
      writes = IntStream.rangeClosed(1, last).mapToObj(each -> write(random, each)).toList();
      history.advance(1, 0);
    }

    private static Mutation write(SplittableRandom random, int version) {
      int bytes = random.nextInt(random.nextInt(10) == 0 ? 1_500 : 100);
      return new Mutation(Key.of("key" + version), new byte[bytes], 1, version);
    }

    void catchUp(boolean abandoned, boolean shortOfMemory) {
      int snapshotEnd = abandoned ? random.nextInt(1, last) : last;
      double shareOfAppends = random.nextDouble(0.1, 0.9);
      int nextAppend = random.nextInt(2, 18);
      for (int version = 1; version <= snapshotEnd; version++) {
        while (nextAppend <= last && random.nextDouble() < shareOfAppends) {
          apply(nextAppend++);
        }
        history.append(writes.get(version - 1), 0);
        if (shortOfMemory && random.nextInt(30) == 0) {
          history.shrinkTo(random.nextInt(2 * LIMIT_BYTES));
        }
      }
      if (abandoned) {
        history.truncateAfter(0);
        IntStream.rangeClosed(1, last).filter(each -> !applied.get(each)).forEach(this::apply);
      } else {
        history.advance(1, last);
      }
    }

    private void apply(int version) {
      applied.set(version);
      history.applied(List.of(writes.get(version - 1)), 1, applied.nextClearBit(1) - 1);
    }
  }
}
