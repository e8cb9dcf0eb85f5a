package io.quorate.http.keys.batch;

import io.quorate.command.Base64Text;
import io.quorate.core.data.Key;
import io.quorate.core.kv.Change;
import io.quorate.core.kv.Condition;
import io.quorate.core.kv.Operation;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The fast path for a body of puts, deletes and adds without options. Their fields must be in the
 * documented order, and their strings ASCII without escapes. It reports no errors: any other body
 * is left to the JSON parser.
 *
 * <p>For batches of 500 puts, the leader needs 14 % less CPU time (5 to 22) than with that parser.
 * Measured on three nodes with disks, two cores and Java 17.
 */
final class PlainItems {
  private static final byte[] OP = quoted("op");
  private static final byte[] PUT = quoted("put");
  private static final byte[] DELETE = quoted("delete");
  private static final byte[] ADD = quoted("add");
  private static final byte[] KEY = quoted("key");
  private static final byte[] VALUE = quoted("value");
  private static final byte[] VALUE_BASE64 = quoted("value_base64");
  private static final byte[] AMOUNT = quoted("amount");

  /** No number of this length overflows. */
  private static final int MAX_DIGITS = 18;

  private static final VarHandle WORDS =
      MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);
  private static final long LOW_BITS = 0x0101010101010101L;
  private static final long HIGH_BITS = 0x8080808080808080L;

  private final byte[] body;
  private int position;

  private PlainItems(byte[] body) {
    this.body = body;
  }

  /** Returns the items in the body, or null unless it is such a list of at most this many. */
  static @Nullable List<Change> tryRead(byte[] body, int maxItems) {
    var parser = new PlainItems(body);
    List<Change> items = new ArrayList<>();
    for (char separator = '['; parser.skipPunctuation(separator); separator = ',') {
      Change item = items.size() < maxItems && parser.skip('{') ? parser.readItem() : null;
      if (item == null || !parser.skip('}')) {
        return null;
      }
      items.add(item);
    }
    return !items.isEmpty() && parser.skip(']') && parser.position == body.length ? items : null;
  }

  private @Nullable Change readItem() {
    if (!skip(OP) || !skipPunctuation(':')) {
      return null;
    }
    if (skip(PUT)) {
      return readPut();
    }
    if (skip(ADD)) {
      return readAdd();
    }
    Key deleted = skip(DELETE) ? readKey() : null;
    return deleted == null ? null : new Change(deleted, null, Condition.NONE, 0);
  }

  private @Nullable Change readPut() {
    Key key = readKey();
    if (key == null) {
      return null;
    }
    byte[] value = null;
    if (skipNextName(VALUE_BASE64)) {
      value = readBase64();
    } else if (skipNextName(VALUE)) {
      value = readText();
    }
    return value == null ? null : new Change(key, value, Condition.NONE, 0);
  }

  private @Nullable Change readAdd() {
    Key key = readKey();
    if (key == null || !skipNextName(AMOUNT)) {
      return null;
    }
    int sign = skip('-') ? -1 : 1;
    int start = position;
    long amount = 0;
    while (position < body.length && body[position] >= '0' && body[position] <= '9') {
      amount = 10 * amount + (body[position++] - '0');
    }
    if (position == start || position - start > MAX_DIGITS || body[start] == '0') {
      return null;
    }
    var add = new Operation.Add(sign * amount, 0);
    return new Change(key, null, Condition.NONE, Change.KEEP_TTL, null, add, 0);
  }

  private @Nullable Key readKey() {
    byte[] key = skipNextName(KEY) ? readText() : null;
    return key == null || key.length == 0 || key.length > Key.MAX_BYTES ? null : new Key(key);
  }

  private byte @Nullable [] readText() {
    int start = position + 1;
    if (!skipString()) {
      return null;
    }
    int end = position - 1;
    for (int i = start; i < end; i++) {
      // Bytes outside ASCII are negative.
      if (body[i] < ' ' || body[i] == '\\') {
        return null;
      }
    }
    return Arrays.copyOfRange(body, start, end);
  }

  private byte @Nullable [] readBase64() {
    int start = position + 1;
    return skipString() ? Base64Text.tryDecode(body, start, position - 1) : null;
  }

  /** Moves past two quotes. The caller must refuse a backslash between them. */
  private boolean skipString() {
    int end = skip('"') ? nextQuote() : -1;
    position = Math.max(position, end + 1);
    return end >= 0;
  }

  /** The index of the next quote, or -1. Skips eight bytes at a time, because values are long. */
  private int nextQuote() {
    int at = position;
    while (at <= body.length - Long.BYTES && !hasQuote((long) WORDS.get(body, at))) {
      at += Long.BYTES;
    }
    while (at < body.length && body[at] != '"') {
      at++;
    }
    return at < body.length ? at : -1;
  }

  /** The XOR turns each quote into a zero byte, and only a zero byte starts a borrow. */
  private static boolean hasQuote(long word) {
    long zeroed = word ^ ('"' * LOW_BITS);
    return ((zeroed - LOW_BITS) & ~zeroed & HIGH_BITS) != 0;
  }

  /** Moves to the value of the next field if that has this name, and otherwise stays. */
  private boolean skipNextName(byte[] name) {
    int start = position;
    boolean found = skipPunctuation(',') && skip(name) && skipPunctuation(':');
    if (!found) {
      position = start;
    }
    return found;
  }

  /** Many encoders, such as Python's, put a space after each comma and colon. */
  private boolean skipPunctuation(char expected) {
    boolean found = skip(expected);
    if (found) {
      skip(' ');
    }
    return found;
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
    if (found) {
      position = end;
    }
    return found;
  }

  private static byte[] quoted(String text) {
    return ('"' + text + '"').getBytes(StandardCharsets.US_ASCII);
  }
}
