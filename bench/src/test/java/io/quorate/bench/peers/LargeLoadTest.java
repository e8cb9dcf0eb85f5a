package io.quorate.bench.peers;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

final class LargeLoadTest {

  private static final int KEYS = 3_000;

  @Test
  void eachPassWritesEveryKeyOnceInAScatteredOrder() {
    List<String> first = pass(0);

    assertThat(first)
        .doesNotHaveDuplicates()
        .hasSize(KEYS)
        .isNotEqualTo(first.stream().sorted().toList());
    assertThat(pass(2)).isEqualTo(first);
  }

  private static List<String> pass(long number) {
    return LongStream.range(number * KEYS, (number + 1) * KEYS)
        .mapToObj(write -> LargeLoad.key(write, KEYS))
        .toList();
  }
}
