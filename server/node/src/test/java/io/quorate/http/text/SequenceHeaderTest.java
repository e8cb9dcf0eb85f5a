package io.quorate.http.text;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.data.ClientSlot;
import io.quorate.core.data.Sequence;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class SequenceHeaderTest {

  private static final String TEXT =
      "client=ffffffffffffffff000000000000000a slot=65535 seq=999999999999999999 time=17";

  @Test
  void readsWhatItWrites() {
    assertThat(SequenceHeader.parse(TEXT))
        .isEqualTo(
            new SequenceHeader(
                new Sequence(new ClientSlot(-1, 10, 65_535), 999_999_999_999_999_999L), 17))
        .hasToString(TEXT);
  }

  @ParameterizedTest
  @CsvSource({
    "0a,a",
    "0a,00a",
    "0a,0g",
    "65535,65536",
    "seq=,seq=1",
    "999999999999999999,0",
    "17,-17",
    "17,''",
    "17,17x",
    "17,١٧",
    "' time=17',''",
    "' slot','  slot'"
  })
  void refusesAnythingElse(String part, String replacement) {
    assertThat(SequenceHeader.parse(TEXT.replace(part, replacement))).isNull();
  }
}
