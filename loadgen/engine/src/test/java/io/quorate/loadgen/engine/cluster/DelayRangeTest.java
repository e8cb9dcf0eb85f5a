package io.quorate.loadgen.engine.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.command.CommandException;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class DelayRangeTest {

  @ParameterizedTest
  @CsvSource({
    "   , 0.05, 0.05, 0.05",
    "   , 0,    0,    0",
    "   , 7,    0.1,  7",
    "3,   ,     3,    3",
    "0.3, ,     0.3,  1"
  })
  void singleFlagAdjustsTheOtherBoundWhenNeeded(
      @Nullable String minFlag, @Nullable String maxFlag, double minMs, double maxMs)
      throws CommandException {
    assertThat(DelayRange.of(minFlag, maxFlag, DelayRange.DEFAULT))
        .isEqualTo(new DelayRange(minMs, maxMs));
  }
}
