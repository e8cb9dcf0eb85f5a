package io.quorate.core.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.data.Key;
import io.quorate.core.data.Mutation;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

final class WritesAheadTest {

  private static final int VERSIONS = 30;

  private static long sizeOf(List<Mutation> mutations) {
    return mutations.stream().mapToLong(Mutation::sizeBytes).sum();
  }

  @Test
  void sizesAreThoseOfTheMutationsAfterAnyChanges() {
    SplittableRandom random = new SplittableRandom(1);
    WritesAhead ahead = new WritesAhead();
    for (int step = 0; step < 5_000; step++) {
      long version = random.nextLong(1, VERSIONS);
      switch (random.nextInt(20)) {
        case 0 -> ahead.clear();
        case 1, 2 -> ahead.removeThrough(version);
        default ->
            ahead.add(new Mutation(Key.of("key"), new byte[random.nextInt(100)], 1, version));
      }

      long after = random.nextLong(VERSIONS);
      assertThat(ahead.bytesAfter(after)).isEqualTo(sizeOf(ahead.after(after)));
      assertThat(ahead.sizeBytes()).isEqualTo(sizeOf(ahead.after(0)));
    }
  }
}
