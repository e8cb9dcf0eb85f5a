package io.quorate.command;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.HexFormat;
import org.junit.jupiter.api.Test;

final class FormatsTest {
  private static String written(byte[] value) throws IOException {
    var out = new ByteArrayOutputStream();
    Formats.writeVisible(out, value);
    return out.toString(UTF_8);
  }

  private static String written(String text) throws IOException {
    return written(text.getBytes(UTF_8));
  }

  @Test
  void onlyBackslashesAndControlCharactersOfTextAreEscaped() throws IOException {
    assertThat(written("")).isEmpty();
    assertThat(written(" plain~")).isEqualTo(" plain~");
    assertThat(written("\\a\n\tb")).isEqualTo("\\\\a\\n\\tb");
    assertThat(written("a\u007f")).isEqualTo("a\\x7f");
    assertThat(written("\u00fc\u0085\ud83d\ude00")).isEqualTo("\u00fc\\xc2\\x85\ud83d\ude00");
  }

  @Test
  void replacementCharacterIsTextButInvalidBytesAreNot() throws IOException {
    assertThat(written("a\ufffd")).isEqualTo("a\ufffd");
    assertThat(written(new byte[] {'a', -1})).isEqualTo("\\x61\\xff");
  }

  @Test
  void everyByteOfABinaryValueHasTheSameEscapeInListsAndReports() throws IOException {
    byte[] value = new byte[256];
    for (int i = 0; i < value.length; i++) {
      value[i] = (byte) i;
    }
    String expected = HexFormat.of().withPrefix("\\x").formatHex(value);

    assertThat(written(value)).isEqualTo(expected);
    assertThat(Formats.visible(value)).isEqualTo(expected);
  }

  @Test
  void invisibleCharactersAreEscaped() throws IOException {
    assertThat(written("\u202e\udb40\udc41b")).isEqualTo("\\xe2\\x80\\xae\\xf3\\xa0\\x81\\x81b");
    assertThat(Formats.visible("plain".getBytes(UTF_8))).isEqualTo("plain");
    assertThat(Formats.visible("a\u202e".getBytes(UTF_8))).isEqualTo("a\\xe2\\x80\\xae");
  }
}
