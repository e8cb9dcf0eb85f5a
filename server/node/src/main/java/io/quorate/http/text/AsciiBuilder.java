package io.quorate.http.text;

import io.netty.buffer.ByteBuf;
import io.netty.util.AsciiString;
import io.netty.util.concurrent.FastThreadLocal;
import java.util.Arrays;

/**
 * Builds single-byte text in a reusable thread-local array. Do not retain the builder: the thread's
 * next {@link #begin} overwrites it.
 */
public final class AsciiBuilder {

  private static final int INITIAL_BYTES = 1024;

  /** An array that has grown beyond this is not kept for the next text. */
  private static final int MAX_RETAINED_BYTES = 16 << 10;

  private static final FastThreadLocal<AsciiBuilder> THREAD_LOCAL =
      new FastThreadLocal<>() {
        @Override
        protected AsciiBuilder initialValue() {
          return new AsciiBuilder();
        }
      };

  private byte[] bytes = new byte[INITIAL_BYTES];
  private int length;

  private AsciiBuilder() {}

  /** Returns this thread's builder, cleared. */
  public static AsciiBuilder begin() {
    AsciiBuilder text = THREAD_LOCAL.get();
    text.length = 0;
    if (text.bytes.length > MAX_RETAINED_BYTES) {
      text.bytes = new byte[INITIAL_BYTES];
    }
    return text;
  }

  public int length() {
    return length;
  }

  public AsciiBuilder add(AsciiString more) {
    return add(more.array(), more.arrayOffset(), more.length());
  }

  public AsciiBuilder add(byte[] more) {
    return add(more, 0, more.length);
  }

  private AsciiBuilder add(byte[] more, int start, int count) {
    ensure(count);
    System.arraycopy(more, start, bytes, length, count);
    length += count;
    return this;
  }

  /** Appends one byte for each character. */
  public AsciiBuilder addLatin1(CharSequence more) {
    if (more instanceof AsciiString ascii) {
      return add(ascii);
    }
    int count = more.length();
    ensure(count);
    for (int i = 0; i < count; i++) {
      bytes[length + i] = AsciiString.c2b(more.charAt(i));
    }
    length += count;
    return this;
  }

  public AsciiBuilder add(char c) {
    ensure(1);
    bytes[length++] = AsciiString.c2b(c);
    return this;
  }

  /** Appends a non-negative number in decimal. */
  public AsciiBuilder add(long number) {
    int digits = digits(number);
    ensure(digits);
    long left = number;
    for (int at = length + digits - 1; at >= length; at--) {
      long tens = left / 10;
      bytes[at] = (byte) ('0' + left - 10 * tens);
      left = tens;
    }
    length += digits;
    return this;
  }

  private static int digits(long number) {
    int digits = 1;
    long tens = number / 10;
    for (long power = 1; power <= tens; power *= 10) {
      digits++;
    }
    return digits;
  }

  private void ensure(int more) {
    if (more > bytes.length - length) {
      bytes = Arrays.copyOf(bytes, Math.max(2 * bytes.length, length + more));
    }
  }

  public byte[] toBytes() {
    return Arrays.copyOf(bytes, length);
  }

  public void writeTo(ByteBuf out) {
    out.writeBytes(bytes, 0, length);
  }
}
