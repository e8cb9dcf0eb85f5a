package io.quorate.loadgen.engine.client;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.quorate.client.Revision;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/** Parses entity tags directly from the bytes of a response. */
final class EntityTags {
  private static final int MAX_DIGITS = 18;
  private static final long NOT_A_NUMBER = -1;

  private EntityTags() {}

  /**
   * The version in an entity tag, {@code "epoch.version"} with its quotes, or null.
   *
   * @param start where the tag starts in {@code line}
   * @param end where the line ends, including anything after the tag
   */
  static @Nullable Revision parse(ByteBuf line, int start, int end) {
    if (start >= end || line.getByte(start) != '"') {
      return null;
    }
    int point = line.indexOf(start, end, (byte) '.');
    int quote = line.indexOf(start + 1, end, (byte) '"');
    if (point < 0 || quote < point) {
      return null;
    }
    long epoch = number(line, start + 1, point);
    long version = number(line, point + 1, quote);
    return epoch < 0 || version < 0 ? null : new Revision(epoch, version);
  }

  /** As above, for the value of a header. */
  static @Nullable Revision parse(String tag) {
    return parse(Unpooled.wrappedBuffer(tag.getBytes(StandardCharsets.US_ASCII)), 0, tag.length());
  }

  private static long number(ByteBuf line, int start, int end) {
    if (end == start || end - start > MAX_DIGITS) {
      return NOT_A_NUMBER;
    }
    long value = 0;
    for (int at = start; at < end; at++) {
      int digit = line.getByte(at) - '0';
      if (digit < 0 || digit > 9) {
        return NOT_A_NUMBER;
      }
      value = 10 * value + digit;
    }
    return value;
  }
}
