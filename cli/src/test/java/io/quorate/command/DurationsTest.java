package io.quorate.command;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class DurationsTest {
  @ParameterizedTest
  @CsvSource({
    "250ms,250",
    "2d,172800000",
    "1.5s,1500",
    ".5s,500",
    "1m30s,90000",
    "1h0m0s,3600000",
    "0s,0",
    "4.999876543s,5000",
    "1500\u00b5s,2",
    "1500us,2",
    "1ns,1",
    "999999999999d1s,9223372036854775807"
  })
  void durationsOfGoAreRoundedUpToMilliseconds(String text, long millis) {
    assertThat(Durations.millis(text)).isEqualTo(millis);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "5",
        "s",
        "1.s",
        "1m30",
        "-1s",
        "1,5s",
        "1m 30s",
        "1e3s",
        "1w",
        "1234567890123s"
      })
  void otherTextIsInvalid(String text) {
    assertThat(Durations.millis(text)).isEqualTo(-1);
  }
}
