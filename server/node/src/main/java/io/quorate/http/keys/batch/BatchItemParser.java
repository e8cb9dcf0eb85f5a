package io.quorate.http.keys.batch;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import io.quorate.command.Base64Text;
import io.quorate.core.data.Key;
import io.quorate.core.data.Revision;
import io.quorate.core.kv.Change;
import io.quorate.core.kv.Condition;
import io.quorate.core.kv.Operation;
import io.quorate.core.store.EntityTags;
import io.quorate.http.keys.condition.Conditions;
import io.quorate.http.keys.write.GraceParameter;
import io.quorate.http.keys.write.KeptLifetime;
import io.quorate.http.keys.write.LeaseParameter;
import io.quorate.http.text.JsonStringDecoder;
import io.quorate.http.text.Parameters;
import io.quorate.http.text.PercentEncoding;
import io.quorate.http.text.ValidationErrors;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * Parses one item of a batch.
 *
 * <pre>
 *  {"op": "put", "key": text, "value": text or "value_base64": text}
 *  {"op": "delete", "key": text}
 *  {"op": "add", "key": text, "amount": integer}
 *  {"op": "get", "key": text}
 *  {"op": "check", "key": text}                                         must have a condition
 *  a put or an add may have ttl, with or without grace, or lease
 *  an add may instead have ttl_if_new
 *  all may have if_match, if_none_match: "*", a revision as "1.42", or a list of revisions
 *  all may have if_value or if_value_base64
 * </pre>
 */
final class BatchItemParser {

  private static final String EXPECTED_TAGS =
      ": it takes \"*\", a version such as \"1.42\", or a list of versions";

  private static final String EXPECTED_OPS = "put, delete, add, get or check";

  private static final String UNPAIRED_SURROGATE = "value has half of a surrogate pair";
  private static final String NOT_BASE64 = "value_base64 is not Base64";

  /** Values in a larger body are decoded directly to bytes, without an intermediate string. */
  private static final int LARGE_BYTES = 64 << 10;

  private final byte[] body;
  private final ValidationErrors errors;

  private @Nullable ItemOp op;
  private Key key = PercentEncoding.NO_KEY;
  private byte @Nullable [] value;
  private @Nullable EntityTags match;
  private @Nullable EntityTags noneMatch;
  private byte @Nullable [] expected;
  private long ttlMillis;
  private long ttlIfNewMillis;
  private long graceMillis;
  private @Nullable Key lease;
  private OptionalLong amount = OptionalLong.empty();

  private BatchItemParser(byte[] body, ValidationErrors errors) {
    this.body = body;
    this.errors = errors;
  }

  /**
   * Returns the change that an item describes.
   *
   * @param parser positioned at the start of the item, and left at its end unless there is an error
   * @param body the input of {@code parser}
   */
  static Change read(JsonParser parser, byte[] body, ValidationErrors errors) throws IOException {
    BatchItemParser item = new BatchItemParser(body, errors);
    while (!errors.any() && parser.nextToken() == JsonToken.FIELD_NAME) {
      String name = parser.currentName();
      parser.nextToken();
      item.readField(parser, name);
    }
    return item.toChange(item.validate());
  }

  private Change toChange(ItemOp validated) {
    Operation operation =
        switch (validated) {
          case PUT, DELETE -> Operation.Basic.WRITE;
          case ADD -> new Operation.Add(amount.orElse(0), ttlOfNewCounter());
          case GET -> Operation.Basic.GET;
          case CHECK -> Operation.Basic.CHECK;
        };
    boolean keepsTtl = validated == ItemOp.ADD && ttlMillis == 0 && lease == null;
    return new Change(
        key,
        value,
        Condition.of(match, noneMatch, expected),
        keepsTtl ? Change.KEEP_TTL : ttlMillis,
        lease,
        operation,
        graceMillis);
  }

  private long ttlOfNewCounter() {
    return ttlMillis == Change.KEEP_TTL && ttlIfNewMillis == 0
        ? KeptLifetime.NEVER_NEW
        : ttlIfNewMillis;
  }

  /** Returns the item's op, or any op after an error. */
  private ItemOp validate() {
    if (key.equals(PercentEncoding.NO_KEY)) {
      errors.badRequest("key is missing");
    }
    LeaseParameter.validate(lease, key, ttlMillis, errors);
    ItemOp named = op;
    if (named == null) {
      return errors.badRequest("op is missing; op takes " + EXPECTED_OPS, ItemOp.PUT);
    }
    String unexpected = unexpectedField(named);
    if (named.takesValue() && value == null) {
      errors.badRequest(named.withArticle() + " takes value or value_base64");
    } else if (unexpected != null) {
      errors.badRequest(named.withArticle() + " takes no " + unexpected);
    } else if (named.takesAmount() && amount.isEmpty()) {
      errors.badRequest(named.withArticle() + " takes amount");
    } else if (named == ItemOp.CHECK && match == null && noneMatch == null && expected == null) {
      errors.badRequest("a check takes if_match, if_none_match or if_value");
    } else if (ttlIfNewMillis != 0 && (ttlMillis > 0 || graceMillis != 0 || lease != null)) {
      errors.badRequest("ttl_if_new excludes ttl, grace and lease; leave those out");
    }
    GraceParameter.validate(graceMillis, ttlMillis, lease, errors);
    return named;
  }

  /** The first field of the item that its op does not take; null if there is none. */
  private @Nullable String unexpectedField(ItemOp named) {
    if (!named.takesValue() && value != null) {
      return "value";
    } else if (!named.takesExpiry() && ttlMillis != 0) {
      return "ttl";
    } else if (!named.takesExpiry() && graceMillis != 0) {
      return "grace";
    } else if (!named.takesExpiry() && lease != null) {
      return "lease";
    } else if (!named.takesAmount() && amount.isPresent()) {
      return "amount";
    }
    return !named.takesAmount() && ttlIfNewMillis != 0 ? "ttl_if_new" : null;
  }

  private void readAmount(JsonParser parser) throws IOException {
    if (parser.currentToken() == JsonToken.VALUE_NUMBER_INT
        && parser.getNumberType() != JsonParser.NumberType.BIG_INTEGER) {
      amount = OptionalLong.of(parser.getLongValue());
    } else {
      errors.badRequest("amount takes a 64-bit integer without quotes, such as 5 or -1");
    }
  }

  private void readField(JsonParser parser, String name) throws IOException {
    switch (name) {
      case "amount" -> readAmount(parser);
      case "if_match" -> match = readTags(parser, name, false);
      case "if_none_match" -> noneMatch = readTags(parser, name, true);
      case "op",
          "key",
          "value",
          "value_base64",
          "if_value",
          "if_value_base64",
          "ttl",
          "ttl_if_new",
          "grace",
          "lease" -> {
        if (parser.currentToken() != JsonToken.VALUE_STRING) {
          errors.badRequest(name + " takes a string");
          return;
        }
        boolean large = body.length > LARGE_BYTES && name.startsWith("value");
        long begin = large ? parser.currentTokenLocation().getByteOffset() : -1;
        if (begin >= 0 && body[(int) begin] == '"') {
          readLargeValue(name, JsonStringDecoder.utf8(body, (int) begin));
        } else {
          readField(name, parser.getText());
        }
      }
      default ->
          errors.badRequest(
              PercentEncoding.excerpt(name)
                  + " is not a field of an item; the fields are op, key, value, value_base64, ttl,"
                  + " ttl_if_new, grace, lease, amount, if_match, if_none_match, if_value and"
                  + " if_value_base64");
    }
  }

  private void readField(String name, String text) {
    switch (name) {
      case "op" -> {
        op = ItemOp.named(text);
        if (op == null) {
          errors.invalid("op", text, EXPECTED_OPS);
        }
      }
      case "key" -> key = readKey(name, text);
      case "lease" -> lease = readKey(name, text);
      case "ttl" -> ttlMillis = Parameters.ttlMillis(text, errors);
      case "grace" -> graceMillis = Parameters.graceMillis(text, errors);
      case "ttl_if_new" -> ttlIfNewMillis = Parameters.ttlIfNewMillis(text, errors);
      case "if_value" -> setExpected(utf8(text), "if_" + UNPAIRED_SURROGATE);
      case "if_value_base64" ->
          setExpected(
              Base64Text.tryDecode(text.getBytes(StandardCharsets.UTF_8)), "if_" + NOT_BASE64);
      case "value" -> setValue(utf8(text), UNPAIRED_SURROGATE);
      default -> setValue(Base64Text.tryDecode(text.getBytes(StandardCharsets.UTF_8)), NOT_BASE64);
    }
  }

  private void readLargeValue(String name, byte @Nullable [] text) {
    if (name.equals("value") || text == null) {
      setValue(text, UNPAIRED_SURROGATE);
    } else {
      setValue(Base64Text.tryDecode(text), NOT_BASE64);
    }
  }

  private Key readKey(String name, String text) {
    byte[] bytes = utf8(text);
    if (bytes == null) {
      errors.badRequest(name + " has half of a surrogate pair; a key is 1 to 512 bytes of UTF-8");
    } else if (bytes.length == 0 || bytes.length > Key.MAX_BYTES) {
      errors.badRequest(name + " has " + bytes.length + " bytes; a key is 1 to 512 bytes of UTF-8");
    } else {
      return new Key(bytes);
    }
    return PercentEncoding.NO_KEY;
  }

  private void setValue(byte @Nullable [] bytes, String errorIfNull) {
    if (value != null) {
      errors.badRequest("the item has value and value_base64; a put takes only one of them");
    } else if (bytes == null) {
      errors.badRequest(errorIfNull);
    }
    value = bytes;
  }

  private void setExpected(byte @Nullable [] bytes, String errorIfNull) {
    if (expected != null) {
      errors.badRequest("the item has if_value and if_value_base64; send only one of them");
    } else if (bytes == null) {
      errors.badRequest(errorIfNull);
    }
    expected = bytes;
  }

  private @Nullable EntityTags readTags(JsonParser parser, String name, boolean weakComparison)
      throws IOException {
    EntityTags tags = tags(parser, weakComparison);
    if (tags == null) {
      errors.badRequest(name + EXPECTED_TAGS);
    }
    return tags;
  }

  /** Returns null if the text has an unpaired surrogate. */
  private static byte @Nullable [] utf8(String text) {
    if (!hasSurrogate(text)) {
      return text.getBytes(StandardCharsets.UTF_8);
    }
    try {
      ByteBuffer encoded = StandardCharsets.UTF_8.newEncoder().encode(CharBuffer.wrap(text));
      byte[] bytes = new byte[encoded.remaining()];
      encoded.get(bytes);
      return bytes;
    } catch (CharacterCodingException unpairedSurrogate) {
      return null;
    }
  }

  private static boolean hasSurrogate(String text) {
    for (int i = 0; i < text.length(); i++) {
      if (Character.isSurrogate(text.charAt(i))) {
        return true;
      }
    }
    return false;
  }

  /** Null if the value is neither a tag nor a list of tags. */
  private static @Nullable EntityTags tags(JsonParser parser, boolean weakComparison)
      throws IOException {
    if (parser.currentToken() == JsonToken.VALUE_STRING) {
      return Conditions.revisionOrTags(parser.getText(), weakComparison);
    }
    if (parser.currentToken() != JsonToken.START_ARRAY) {
      return null;
    }
    List<Revision> revisions = new ArrayList<>();
    boolean nonEmpty = false;
    boolean weak = false;
    while (parser.nextToken() == JsonToken.VALUE_STRING) {
      EntityTags one = Conditions.revisionOrTags(parser.getText(), weakComparison);
      if (one == null || one.any()) {
        return null;
      }
      nonEmpty = true;
      weak |= one.weak();
      revisions.addAll(one.revisions());
    }
    return nonEmpty && parser.currentToken() == JsonToken.END_ARRAY
        ? new EntityTags(false, revisions, weak)
        : null;
  }
}
