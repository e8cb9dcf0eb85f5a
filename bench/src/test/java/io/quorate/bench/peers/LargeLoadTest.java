package io.quorate.bench.peers;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.Map;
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
  void everyDigitOfTheKeysTakesAllValues() {
    List<String> keys = pass(0);

    assertThat(keys).allMatch(key -> key.matches("user/[0-9a-f]{16}"));
    for (int at = "user/".length(); at < keys.get(0).length(); at++) {
      int digit = at;
      assertThat(keys.stream().map(key -> key.charAt(digit)).distinct()).hasSize(16);
    }
  }

  @Test
  void expectedContentsAreThoseAfterAllWrites() {
    Map<String, String> store = new HashMap<>(Map.of("key-0000", "", LargeLoad.LAST_KEY, ""));
    for (long write = 0; write < LargeLoad.PASSES * KEYS; write++) {
      store.put(LargeLoad.key(write, KEYS), LargeLoad.value(write, KEYS));
    }

    Follower.Contents expected = LargeLoad.expectedContents(KEYS);

    assertThat(expected.keyCount()).isEqualTo(store.size());
    assertThat(expected.values()).hasSize(200);
    assertThat(store).containsAllEntriesOf(expected.values());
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
