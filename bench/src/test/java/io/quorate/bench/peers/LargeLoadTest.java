package io.quorate.bench.peers;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.stream.IntStream;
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

  @Test
  void lengthsAreRepeatableSpanTheirRangeAndChangeWithEachPass() {
    IntSummaryStatistics lengths =
        IntStream.range(0, KEYS)
            .map(write -> LargeLoad.value(write, KEYS).length())
            .summaryStatistics();
    long unchanged =
        IntStream.range(0, KEYS)
            .filter(
                write ->
                    LargeLoad.value(write, KEYS).length()
                        == LargeLoad.value(write + KEYS, KEYS).length())
            .count();

    assertThat(lengths.getMin()).isEqualTo(50);
    assertThat(lengths.getMax()).isEqualTo(150);
    assertThat(unchanged).isLessThan(KEYS / 50);
    assertThat(
            IntStream.range(0, KEYS)
                .map(write -> LargeLoad.value(write, KEYS).length())
                .asLongStream()
                .sum())
        .isEqualTo(lengths.getSum());
  }

  private static List<String> pass(long number) {
    return LongStream.range(number * KEYS, (number + 1) * KEYS)
        .mapToObj(write -> LargeLoad.key(write, KEYS))
        .toList();
  }
}
