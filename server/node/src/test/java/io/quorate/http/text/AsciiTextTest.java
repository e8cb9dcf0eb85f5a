package io.quorate.http.text;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.core.io.JsonStringEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class AsciiTextTest {

  @Test
  void everyByteIsRecognizedInEveryPosition() {
    for (int length = 1; length <= 2 * Long.BYTES + 2; length++) {
      for (int position = 0; position < length; position++) {
        for (int value = 0; value < 256; value++) {
          byte[] text = new byte[length];
          Arrays.fill(text, (byte) 'a');
          text[position] = (byte) value;
          assertAgreesWithJackson(text);
        }
      }
    }
  }

  /** These bytes are escaped, or are one away from a byte that is. */
  @Test
  void neighbouringBytesDoNotAffectEachOther() {
    byte[] alphabet = "\"\\\"\\ !#[]a\u007f".getBytes(StandardCharsets.US_ASCII);
    Random random = new Random(1);
    for (int round = 0; round < 20_000; round++) {
      byte[] text = new byte[random.nextInt(40)];
      for (int i = 0; i < text.length; i++) {
        boolean any = random.nextInt(50) == 0;
        text[i] = any ? (byte) random.nextInt(256) : alphabet[random.nextInt(alphabet.length)];
      }
      assertAgreesWithJackson(text);
    }
  }

  private static void assertAgreesWithJackson(byte[] text) {
    int lowest = IntStream.range(0, text.length).map(i -> text[i]).min().orElse(' ');
    String decoded = new String(text, StandardCharsets.ISO_8859_1);
    byte[] expected = lowest < ' ' ? null : JsonStringEncoder.getInstance().quoteAsUTF8(decoded);

    assertEquals(lowest >= 0, AsciiText.isAscii(text), decoded);
    assertArrayEquals(expected, AsciiText.tryEscape(text), decoded);
  }
}
