package io.quorate.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class Base64TextTest {

  @ParameterizedTest
  @CsvSource({"'', ''", "YQ==, a", "YQ, a", "YWI=, ab", "YWI, ab", "YWJj, abc"})
  void decodesWithAndWithoutPadding(String text, String decoded) {
    assertThat(Base64Text.tryDecode(ascii(text))).isEqualTo(ascii(decoded));
  }

  @ParameterizedTest
  @ValueSource(strings = {"=", "==", "Y", "Y=", "Y==", "YQ=", "YQ==YQ==", "Y Q=", "YW-_"})
  void refusesAMalformedEnd(String end) {
    assertThat(Base64Text.tryDecode(ascii(end))).isNull();
    assertThat(Base64Text.tryDecode(ascii("YWJj".repeat(16) + end))).isNull();
  }

  @Test
  void decodesOnlyTheGivenPart() {
    assertThat(Base64Text.tryDecode(ascii("==YWJj=="), 2, 6)).isEqualTo(ascii("abc"));
  }

  @Test
  void decodesLinesWithAnyEnding() {
    assertThat(Base64Text.tryDecodeLines("\n YWJj\r\nYW\nI=\r\n")).isEqualTo(ascii("abcab"));
    assertThat(Base64Text.tryDecodeLines("YWJj\nYQ=\n")).isNull();
  }

  private static byte[] ascii(String text) {
    return text.getBytes(StandardCharsets.US_ASCII);
  }
}
