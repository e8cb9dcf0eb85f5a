package io.quorate.loadgen.engine.sweep.plan;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.loadgen.engine.sweep.statistics.Block;
import java.util.List;
import java.util.stream.IntStream;
import org.HdrHistogram.Histogram;
import org.junit.jupiter.api.Test;

final class ExtensionTest {
  private final Extension extension = Extension.of(95, 5, 1);
  private final List<Block> narrow = blocks(0.08);
  private final List<Block> wide = blocks(0.10);

  @Test
  void narrowIntervalsEndItOnlyAfterTheMinimum() {
    assertThat(extension.continues(19, List.of(narrow, narrow))).isTrue();
    assertThat(extension.continues(21, List.of(narrow, narrow))).isFalse();
  }

  @Test
  void oneWideIntervalExtendsItUntilTheTimeIsUp() {
    assertThat(extension.continues(29, List.of(narrow, wide))).isTrue();
    assertThat(extension.continues(31, List.of(narrow, wide))).isFalse();
  }

  @Test
  void roundsOfALongSweepShareOneShortExtension() {
    assertThat(Extension.of(400, 5, 4)).isEqualTo(new Extension(5, 5));
  }

  /** Ten blocks whose margin is three quarters of their deviation. */
  private static List<Block> blocks(double deviation) {
    Histogram oneWrite = new Histogram(1);
    oneWrite.recordValue(1);
    return IntStream.range(0, 10)
        .mapToObj(at -> new Block(oneWrite, at % 2 == 0 ? 1 + deviation : 1 - deviation))
        .toList();
  }
}
