package io.quorate.http.watch;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import io.quorate.core.data.Key;
import io.quorate.core.feed.WatchedKeys;
import io.quorate.http.text.JsonText;
import io.quorate.http.text.PercentEncoding;
import io.quorate.http.text.ValidationErrors;
import java.io.IOException;
import java.nio.charset.CharsetEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/** Parses the body of a watch: {@code {"keys":["a"],"prefixes":["b/"]}}. One list suffices. */
final class WatchedKeysParser {
  /** Bounds the time for which one watch's start occupies the node's loop. */
  static final int MAX_ITEMS = 16_384;

  private static final String FORM = "; send {\"keys\":[\"a\"],\"prefixes\":[\"b/\"]}";

  private final List<Key> keys = new ArrayList<>();
  private final List<Key> prefixes = new ArrayList<>();
  private final CharsetEncoder utf8 = StandardCharsets.UTF_8.newEncoder();
  private final ValidationErrors errors;

  private WatchedKeysParser(ValidationErrors errors) {
    this.errors = errors;
  }

  /** The result is a placeholder if there are errors. */
  static WatchedKeys parse(byte[] body, ValidationErrors errors) {
    WatchedKeysParser found = new WatchedKeysParser(errors);
    try (JsonParser json = JsonText.FACTORY.createParser(body)) {
      found.readObject(json);
    } catch (JsonProcessingException malformed) {
      errors.badRequest("the body is not JSON: " + JsonText.describe(malformed) + FORM);
    } catch (IOException otherEncoding) {
      errors.badRequest("the body is not UTF-8" + FORM);
    }
    return errors.any()
        ? WatchedKeys.withPrefix(Key.of(""))
        : new WatchedKeys(found.keys, found.prefixes);
  }

  private void readObject(JsonParser json) throws IOException {
    if (json.nextToken() != JsonToken.START_OBJECT) {
      errors.badRequest("the body is not a JSON object" + FORM);
    }
    while (!errors.any() && json.nextToken() != JsonToken.END_OBJECT) {
      switch (json.currentName()) {
        case "keys" -> readList(json, 1, keys);
        case "prefixes" -> readList(json, 0, prefixes);
        default ->
            errors.badRequest(
                "the body has the unknown field "
                    + PercentEncoding.excerpt(json.currentName())
                    + FORM);
      }
    }
    if (!errors.any() && keys.isEmpty() && prefixes.isEmpty()) {
      errors.badRequest("the body names no key and no prefix" + FORM);
    } else if (!errors.any() && json.nextToken() != null) {
      errors.badRequest("the body continues after the JSON object" + FORM);
    }
  }

  private void readList(JsonParser json, int minBytes, List<Key> items) throws IOException {
    String name = json.currentName();
    if (json.nextToken() != JsonToken.START_ARRAY) {
      errors.badRequest(name + " is not a list" + FORM);
    }
    while (!errors.any() && json.nextToken() != JsonToken.END_ARRAY) {
      boolean isText = json.hasToken(JsonToken.VALUE_STRING) && utf8.canEncode(json.getText());
      Key item = Key.of(json.getText());
      items.add(item);
      if (!isText || item.bytes().length < minBytes || item.bytes().length > Key.MAX_BYTES) {
        errors.badRequest(
            "item "
                + items.size()
                + " of "
                + name
                + " is not a string of "
                + minBytes
                + " to "
                + Key.MAX_BYTES
                + " bytes of UTF-8");
      } else if (keys.size() + prefixes.size() > MAX_ITEMS) {
        errors.badRequest(
            "a watch takes up to " + MAX_ITEMS + " keys and prefixes; open several watches");
      }
    }
  }
}
