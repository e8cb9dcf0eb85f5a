package io.quorate.http.keys.batch;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.core.data.Key;
import io.quorate.core.kv.Change;
import io.quorate.http.text.ValidationErrors;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

final class PlainItemsTest {
  private static final int MAX_VALUE_BYTES = 1 << 20;
  private static final String TEXT_PUT = "{\"op\": \"put\", \"key\": \"d\", \"value\": \"a b\"}";
  private static final String DELETE = "{\"op\":\"delete\",\"key\":\"d\"}";

  @Test
  void readsValuesOfEveryLength() {
    for (int length = 0; length < 20; length++) {
      assertTrue(isTakenAndAgrees(list(put("a/b c", length), put("k", 1))));
    }
  }

  @Test
  void takesOnlyWhatIsWithinTheLimits() {
    assertTrue(isTakenAndAgrees(list(put("k".repeat(Key.MAX_BYTES), 1))));
    assertTrue(isTakenAndAgrees(copies(BatchParser.MAX_ITEMS)));
    assertNull(tryRead(list(put("k".repeat(Key.MAX_BYTES + 1), 1))));
    assertNull(tryRead(list(put("", 1))));
    assertNull(tryRead(copies(BatchParser.MAX_ITEMS + 1)));
    assertTrue(isTakenAndAgrees(list(add("9".repeat(18)))));
    assertNull(tryRead(list(add("9".repeat(19)))));
    assertNull(tryRead(list()));
    assertNull(tryRead(""));
  }

  @Test
  void agreesWithTheJsonParserAfterAnyEditOfOneByte() {
    String body = list(put("ab", 4), put("c", 0), TEXT_PUT, DELETE, add("-10"));
    assertTrue(isTakenAndAgrees(body));
    int taken = 0;
    for (int at = 0; at <= body.length(); at++) {
      String head = body.substring(0, at);
      String tail = body.substring(Math.min(at + 1, body.length()));
      isTakenAndAgrees(head);
      isTakenAndAgrees(head + tail);
      for (char edit = 0; edit < 256; edit++) {
        taken += isTakenAndAgrees(head + edit + tail) ? 1 : 0;
        taken += isTakenAndAgrees(head + edit + body.substring(at)) ? 1 : 0;
      }
    }
    assertTrue(taken > 1_000, "edits of keys and values stay on the fast path: " + taken);
  }

  @Test
  void batchOnTheFastPathWritesEachKeyOnce() {
    String body = list(TEXT_PUT, add("1"), DELETE);
    assertTrue(isTakenAndAgrees(body));
    var errors = new ValidationErrors();
    BatchParser.read(bytes(body), MAX_VALUE_BYTES, errors);
    assertEquals(
        "item 3: its key is also that of item 1; a batch writes each key once", errors.detail());
  }

  private static boolean isTakenAndAgrees(String body) {
    List<Change> actual = tryRead(body);
    if (actual == null) {
      return false;
    }
    var errors = new ValidationErrors();
    // The space keeps the body off the fast path.
    List<Change> expected = BatchParser.readList(bytes(" " + body), MAX_VALUE_BYTES, errors);
    assertFalse(errors.any(), body);
    assertEquals(expected.size(), actual.size(), body);
    for (int i = 0; i < expected.size(); i++) {
      assertArrayEquals(expected.get(i).value(), actual.get(i).value(), body);
      assertEquals(withoutValue(expected.get(i)), withoutValue(actual.get(i)), body);
    }
    return true;
  }

  private static Change withoutValue(Change put) {
    return new Change(
        put.key(),
        null,
        put.condition(),
        put.ttlMillis(),
        put.lease(),
        put.operation(),
        put.graceMillis());
  }

  private static @Nullable List<Change> tryRead(String body) {
    return PlainItems.tryRead(bytes(body), BatchParser.MAX_ITEMS);
  }

  private static byte[] bytes(String body) {
    return body.getBytes(StandardCharsets.ISO_8859_1);
  }

  private static String copies(int count) {
    return list(Collections.nCopies(count, put("k", 1)).toArray(String[]::new));
  }

  private static String list(String... items) {
    return "[" + String.join(",", items) + "]";
  }

  private static String add(String amount) {
    return "{\"op\":\"add\",\"key\":\"n\",\"amount\":" + amount + "}";
  }

  private static String put(String key, int valueBytes) {
    String value = Base64.getEncoder().encodeToString(bytes("\u00fb".repeat(valueBytes)));
    return "{\"op\":\"put\",\"key\":\"" + key + "\",\"value_base64\":\"" + value + "\"}";
  }
}
