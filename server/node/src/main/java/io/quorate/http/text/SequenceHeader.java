package io.quorate.http.text;

import io.netty.util.AsciiString;
import io.quorate.core.data.ClientSlot;
import io.quorate.core.data.Sequence;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import org.jspecify.annotations.Nullable;

/**
 * The {@code Idempotency-Key} of a sequenced write.
 *
 * <pre>
 *  "client=" 32hexdigit " slot=" 1*18digit " seq=" 1*18digit " time=" 1*18digit
 * </pre>
 *
 * @param timeMillis the client's time of its first attempt
 */
public record SequenceHeader(Sequence sequence, long timeMillis) {

  public static final AsciiString NAME = AsciiString.cached("idempotency-key");

  /** Returns null if the text is not of this form, or a number is out of range. */
  public static @Nullable SequenceHeader parse(String text) {
    byte[] bytes = text.getBytes(StandardCharsets.ISO_8859_1);
    return parse(bytes, 0, bytes.length);
  }

  /** As {@link #parse(String)}, for the bytes in [start, end). */
  public static @Nullable SequenceHeader parse(byte[] bytes, int start, int end) {
    var in = new Cursor(bytes, start, end);
    in.expect("client=");
    long high = in.hexLong();
    long low = in.hexLong();
    long slot = in.decimalAfter(" slot=");
    long number = in.decimalAfter(" seq=");
    long timeMillis = in.decimalAfter(" time=");
    return in.valid && in.at == end && slot <= ClientSlot.MAX_INDEX && number > 0
        ? new SequenceHeader(
            new Sequence(new ClientSlot(high, low, (int) slot), number), timeMillis)
        : null;
  }

  @Override
  public String toString() {
    return sequence + " time=" + timeMillis;
  }

  private static final class Cursor {
    private static final int MAX_DIGITS = 18;

    private final byte[] bytes;
    private final int end;
    private int at;
    private boolean valid = true;

    Cursor(byte[] bytes, int start, int end) {
      this.bytes = bytes;
      this.at = start;
      this.end = end;
    }

    private int peek() {
      return at < end ? bytes[at] & 0xff : 0;
    }

    void expect(String text) {
      for (int i = 0; i < text.length(); i++, at++) {
        valid &= peek() == text.charAt(i);
      }
    }

    long hexLong() {
      long value = 0;
      for (int i = 0; i < 2 * Long.BYTES; i++, at++) {
        int digit = peek();
        valid &= HexFormat.isHexDigit(digit);
        value = (value << 4) | (valid ? HexFormat.fromHexDigit(digit) : 0);
      }
      return value;
    }

    long decimalAfter(String name) {
      expect(name);
      int start = at;
      long value = 0;
      for (; peek() >= '0' && peek() <= '9'; at++) {
        value = 10 * value + peek() - '0';
      }
      valid &= at > start && at - start <= MAX_DIGITS;
      return value;
    }
  }
}
