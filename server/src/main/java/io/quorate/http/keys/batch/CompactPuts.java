package io.quorate.http.keys.batch;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.quorate.command.Base64Text;
import io.quorate.core.data.Key;
import io.quorate.core.kv.Change;
import io.quorate.core.kv.Condition;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The fast path for a list of plain puts with ASCII keys, written without white space and escapes,
 * as the Java client writes them. It reports no errors: any other body is left to the JSON parser.
 */
final class CompactPuts {
  private static final byte[] BEFORE_KEY = ascii("{\"op\":\"put\",\"key\":\"");
  private static final byte[] BEFORE_VALUE = ascii("\",\"value_base64\":\"");
  private static final byte[] AFTER_VALUE = ascii("\"}");

  private final byte[] body;

  /** A view of {@link #body} that searches eight bytes at a time. */
  private final ByteBuf searchable;

  private int position;

  private CompactPuts(byte[] body) {
    this.body = body;
    this.searchable = Unpooled.wrappedBuffer(body);
  }

  /** Returns the puts in the body, or null unless it is such a list of at most this many. */
  static @Nullable List<Change> tryRead(byte[] body, int maxItems) {
    var parser = new CompactPuts(body);
    List<Change> puts = new ArrayList<>();
    for (char separator = '['; parser.skip(separator); separator = ',') {
      Change put = puts.size() < maxItems ? parser.readPut() : null;
      if (put == null) {
        return null;
      }
      puts.add(put);
    }
    return !puts.isEmpty() && parser.skip(']') && parser.position == body.length ? puts : null;
  }

  private @Nullable Change readPut() {
    Key key = skip(BEFORE_KEY) ? readKey() : null;
    if (key == null || !skip(BEFORE_VALUE)) {
      return null;
    }
    byte[] value = readBase64();
    return value != null && skip(AFTER_VALUE) ? new Change(key, value, Condition.NONE, 0) : null;
  }

  private @Nullable Key readKey() {
    int start = position;
    // Bytes outside ASCII are negative.
    while (position < body.length
        && body[position] >= ' '
        && body[position] != '"'
        && body[position] != '\\') {
      position++;
    }
    return position == start || position - start > Key.MAX_BYTES
        ? null
        : new Key(Arrays.copyOfRange(body, start, position));
  }

  private byte @Nullable [] readBase64() {
    int start = position;
    int end = searchable.indexOf(start, body.length, (byte) '"');
    if (end < 0) {
      return null;
    }
    position = end;
    return Base64Text.tryDecode(body, start, end);
  }

  private boolean skip(char expected) {
    boolean found = position < body.length && body[position] == expected;
    position += found ? 1 : 0;
    return found;
  }

  private boolean skip(byte[] expected) {
    int end = position + expected.length;
    boolean found =
        end <= body.length && Arrays.equals(body, position, end, expected, 0, expected.length);
    position = found ? end : position;
    return found;
  }

  private static byte[] ascii(String text) {
    return text.getBytes(StandardCharsets.US_ASCII);
  }
}
