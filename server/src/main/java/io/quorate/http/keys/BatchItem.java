package io.quorate.http.keys;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import io.quorate.core.data.Key;
import io.quorate.core.data.Revision;
import io.quorate.core.leader.Change;
import io.quorate.core.leader.Condition;
import io.quorate.core.store.EntityTags;
import io.quorate.http.text.Faults;
import io.quorate.http.text.LongText;
import io.quorate.http.text.Parameters;
import io.quorate.http.text.PercentCode;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Reads one item of a batch.
 *
 * <pre>
 *  {"op": "put", "key": text, "value": text or "value_base64": text}    may have ttl
 *  {"op": "delete", "key": text}
 *  both may have if_match, if_none_match: "*", a version as "1.42", or a list of versions
 * </pre>
 */
final class BatchItem {

  private static final String TAGS_TAKEN =
      ": it takes \"*\", a version such as \"1.42\", or a list of versions";

  private static final String HALF_OF_A_PAIR = "value has half of a surrogate pair";
  private static final String NOT_BASE64 = "value_base64 is not Base64";

  /** Values of a longer body are decoded directly to bytes, without a {@code String} between. */
  private static final int LARGE_BYTES = 64 << 10;

  private final byte[] body;
  private final Faults faults;

  private String op = "";
  private Key key = PercentCode.NO_KEY;
  private byte @Nullable [] value;
  private @Nullable EntityTags match;
  private @Nullable EntityTags noneMatch;
  private long ttlMillis;

  private BatchItem(byte[] body, Faults faults) {
    this.body = body;
    this.faults = faults;
  }

  /**
   * The change that an item asks for.
   *
   * @param parser at the beginning of the item; afterwards at its end, if nothing is wrong
   * @param body what {@code parser} reads
   */
  static Change read(JsonParser parser, byte[] body, Faults faults) throws IOException {
    BatchItem item = new BatchItem(body, faults);
    while (!faults.any() && parser.nextToken() == JsonToken.FIELD_NAME) {
      String name = parser.currentName();
      parser.nextToken();
      item.take(parser, name);
    }
    item.checkTogether();
    return new Change(item.key, item.value, item.condition(), item.ttlMillis);
  }

  private void checkTogether() {
    if (key.equals(PercentCode.NO_KEY)) {
      faults.badRequest("key is missing");
    }
    if (op.isEmpty()) {
      faults.badRequest("op is missing; op takes put or delete");
    } else if (op.equals("put") && value == null) {
      faults.badRequest("a put takes value or value_base64");
    } else if (op.equals("delete") && value != null) {
      faults.badRequest("a delete takes no value");
    } else if (op.equals("delete") && ttlMillis > 0) {
      faults.badRequest("a delete takes no ttl");
    }
  }

  private Condition condition() {
    return match == null && noneMatch == null ? Condition.NONE : new Condition(match, noneMatch);
  }

  private void take(JsonParser parser, String name) throws IOException {
    switch (name) {
      case "if_match" -> match = takeTags(parser, name, false);
      case "if_none_match" -> noneMatch = takeTags(parser, name, true);
      case "op", "key", "value", "value_base64", "ttl" -> {
        if (parser.currentToken() != JsonToken.VALUE_STRING) {
          faults.badRequest(name + " takes a string");
          return;
        }
        long begin = parser.currentTokenLocation().getByteOffset();
        boolean large = body.length > LARGE_BYTES && begin >= 0 && body[(int) begin] == '"';
        if (large && name.startsWith("value")) {
          takeLarge(name, LongText.utf8(body, (int) begin));
        } else {
          take(name, parser.getText());
        }
      }
      default ->
          faults.badRequest(
              PercentCode.shown(name)
                  + " is not a field of an item; the fields are op, key, value, value_base64, ttl,"
                  + " if_match and if_none_match");
    }
  }

  private void take(String name, String text) {
    switch (name) {
      case "op" -> {
        op = text;
        if (!text.equals("put") && !text.equals("delete")) {
          faults.badRequest("op=" + PercentCode.shown(text) + ": op takes put or delete");
        }
      }
      case "key" -> takeKey(text);
      case "ttl" -> ttlMillis = Parameters.ttlMillis(text, faults);
      case "value" -> takeValue(utf8(text), HALF_OF_A_PAIR);
      default -> takeValue(base64(text.getBytes(StandardCharsets.UTF_8)), NOT_BASE64);
    }
  }

  private void takeLarge(String name, byte @Nullable [] text) {
    if (name.equals("value") || text == null) {
      takeValue(text, HALF_OF_A_PAIR);
    } else {
      takeValue(base64(text), NOT_BASE64);
    }
  }

  private void takeKey(String text) {
    byte[] bytes = utf8(text);
    if (bytes == null) {
      faults.badRequest("key has half of a surrogate pair; a key is 1 to 512 bytes of UTF-8");
    } else if (bytes.length == 0 || bytes.length > Key.MAX_BYTES) {
      faults.badRequest("key has " + bytes.length + " bytes; a key is 1 to 512 bytes of UTF-8");
    } else {
      key = new Key(bytes);
    }
  }

  private void takeValue(byte @Nullable [] bytes, String otherwise) {
    if (value != null) {
      faults.badRequest("the item has value and value_base64; a put takes only one of them");
    } else if (bytes == null) {
      faults.badRequest(otherwise);
    }
    value = bytes;
  }

  private @Nullable EntityTags takeTags(JsonParser parser, String name, boolean weakly)
      throws IOException {
    EntityTags tags = tags(parser, weakly);
    if (tags == null) {
      faults.badRequest(name + TAGS_TAKEN);
    }
    return tags;
  }

  /** Null where half of a surrogate pair stands alone. */
  private static byte @Nullable [] utf8(String text) {
    try {
      ByteBuffer encoded = StandardCharsets.UTF_8.newEncoder().encode(CharBuffer.wrap(text));
      byte[] bytes = new byte[encoded.remaining()];
      encoded.get(bytes);
      return bytes;
    } catch (CharacterCodingException halfOfAPair) {
      return null;
    }
  }

  private static byte @Nullable [] base64(byte[] text) {
    try {
      return Base64.getDecoder().decode(text);
    } catch (IllegalArgumentException other) {
      return null;
    }
  }

  /** Null if the value is neither a tag nor a list of tags. */
  private static @Nullable EntityTags tags(JsonParser parser, boolean weakly) throws IOException {
    if (parser.currentToken() == JsonToken.VALUE_STRING) {
      return tags(parser.getText(), weakly);
    }
    if (parser.currentToken() != JsonToken.START_ARRAY) {
      return null;
    }
    List<Revision> tokens = new ArrayList<>();
    boolean named = false;
    boolean weak = false;
    while (parser.nextToken() == JsonToken.VALUE_STRING) {
      EntityTags one = tags(parser.getText(), weakly);
      if (one == null || one.any()) {
        return null;
      }
      named = true;
      weak |= one.weak();
      tokens.addAll(one.tokens());
    }
    return named && parser.currentToken() == JsonToken.END_ARRAY
        ? new EntityTags(false, tokens, weak)
        : null;
  }

  /** A version may be written as a token, or as the entity tag that answers show. */
  private static @Nullable EntityTags tags(String text, boolean weakly) {
    Optional<Revision> token = Parameters.token(text);
    return token.isPresent()
        ? new EntityTags(false, List.of(token.get()))
        : Conditions.tags(text, weakly);
  }
}
