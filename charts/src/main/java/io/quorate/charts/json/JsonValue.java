package io.quorate.charts.json;

import com.fasterxml.jackson.core.JacksonException;
import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonLocation;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.StreamReadFeature;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A parsed JSON value and its location in the source.
 *
 * <p>{@link #field} and the {@code as...} methods are strict: they throw an exception that names
 * the location. The {@code get...} methods are lenient: a field that is absent, null or of another
 * type reads as null, and the caller decides whether that is an error.
 */
public final class JsonValue {
  private static final long MAX_FILE_BYTES = 16L << 20;
  private static final int MAX_QUOTED_CHARACTERS = 40;

  private static final JsonFactory FILE_FACTORY =
      JsonFactory.builder()
          .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
          .streamReadConstraints(
              StreamReadConstraints.builder()
                  .maxDocumentLength(MAX_FILE_BYTES)
                  .maxNestingDepth(16)
                  .build())
          .build();

  private static final JsonFactory MESSAGE_FACTORY = new JsonFactory();

  /** Source, line, column and JSON pointer: the prefix of error messages. */
  private final String origin;

  /** A map of fields, a list, a string, a number, a boolean, or null for JSON's null. */
  private final @Nullable Object content;

  private JsonValue(String origin, @Nullable Object content) {
    this.origin = origin;
    this.content = content;
  }

  /** Parses a response or a tool's output; returns null unless it is exactly one JSON object. */
  public static @Nullable JsonValue parseObject(byte[] json) {
    try (JsonParser parser = MESSAGE_FACTORY.createParser(json)) {
      if (parser.nextToken() != JsonToken.START_OBJECT) {
        return null;
      }
      JsonValue object = readValue("JSON", parser, "");
      return parser.nextToken() == null ? object : null;
    } catch (IOException malformed) {
      return null;
    }
  }

  /**
   * Reads a file that holds exactly one value. Rejects duplicate fields, and limits size and depth.
   *
   * @param expected describes the content, for the error about an empty or missing file
   */
  public static JsonValue read(Path file, String expected) throws JsonException {
    try (JsonParser parser = FILE_FACTORY.createParser(Files.newInputStream(file))) {
      if (parser.nextToken() == null) {
        throw new JsonException(file + ": the file is empty; expected " + expected);
      }
      JsonValue value = readValue(file.toString(), parser, "");
      if (parser.nextToken() != null) {
        throw new JsonException(
            describeLocation(file.toString(), parser.currentTokenLocation(), "")
                + ": expected the end of the file");
      }
      return value;
    } catch (JacksonException e) {
      throw new JsonException(
          describeLocation(file.toString(), e.getLocation(), "")
              + (atEnd(file, e.getLocation())
                  ? ": the file ends too early; expected the rest of it"
                  : ": not well-formed JSON: " + e.getOriginalMessage()));
    } catch (NoSuchFileException e) {
      throw new JsonException(file + ": no such file; expected " + expected);
    } catch (IOException e) {
      throw new JsonException(file + ": cannot be read: " + e.getMessage());
    }
  }

  private static JsonValue readValue(String source, JsonParser parser, String pointer)
      throws IOException {
    String origin = describeLocation(source, parser.currentTokenLocation(), pointer);
    Object content =
        switch (parser.currentToken()) {
          case START_OBJECT -> fields(source, parser, pointer);
          case START_ARRAY -> items(source, parser, pointer);
          case VALUE_STRING -> parser.getText();
          case VALUE_NUMBER_INT, VALUE_NUMBER_FLOAT -> parser.getNumberValue();
          case VALUE_TRUE, VALUE_FALSE -> parser.getBooleanValue();
          default -> null;
        };
    return new JsonValue(origin, content);
  }

  private static Map<String, JsonValue> fields(String source, JsonParser parser, String pointer)
      throws IOException {
    Map<String, JsonValue> fields = new LinkedHashMap<>();
    while (parser.nextToken() != JsonToken.END_OBJECT) {
      String name = parser.currentName();
      parser.nextToken();
      fields.put(name, readValue(source, parser, pointer + "/" + name));
    }
    return fields;
  }

  private static List<JsonValue> items(String source, JsonParser parser, String pointer)
      throws IOException {
    List<JsonValue> items = new ArrayList<>();
    while (parser.nextToken() != JsonToken.END_ARRAY) {
      items.add(readValue(source, parser, pointer + "/" + items.size()));
    }
    return items;
  }

  private static String describeLocation(
      String source, @Nullable JsonLocation location, String pointer) {
    String path = pointer.isEmpty() ? "" : ", " + pointer;
    return location == null
        ? source + path
        : source + ": line " + location.getLineNr() + ", column " + location.getColumnNr() + path;
  }

  private static boolean atEnd(Path file, @Nullable JsonLocation location) {
    return location != null && location.getByteOffset() >= file.toFile().length();
  }

  /** The field of this object; throws if it is missing. */
  public JsonValue field(String name) throws JsonException {
    JsonValue field = object().get(name);
    if (field == null) {
      throw new JsonException(origin + ": expected a field \"" + name + "\", found none");
    }
    return field;
  }

  /** The field of this object; JSON's null if it is missing. */
  public JsonValue optionalField(String name) throws JsonException {
    return object().getOrDefault(name, new JsonValue(origin, null));
  }

  /** Returns the value, which must be null unless the condition holds. */
  public JsonValue presentOnlyIf(boolean present, String otherwise) throws JsonException {
    if (!present && !isNull()) {
      throw unexpected("null, for " + otherwise);
    }
    return this;
  }

  public boolean isNull() {
    return content == null;
  }

  public String asString() throws JsonException {
    if (content instanceof String text) {
      return text;
    }
    throw unexpected("a string");
  }

  public boolean asBoolean() throws JsonException {
    if (content instanceof Boolean flag) {
      return flag;
    }
    throw unexpected("true or false");
  }

  public List<JsonValue> asList() throws JsonException {
    if (content instanceof List<?> list) {
      return list.stream().map(JsonValue.class::cast).toList();
    }
    throw unexpected("a list");
  }

  public int asInt(int min, int max) throws JsonException {
    return (int) asLong(min, max);
  }

  public long asLong(long min, long max) throws JsonException {
    if (content instanceof Integer || content instanceof Long) {
      long number = ((Number) content).longValue();
      if (min <= number && number <= max) {
        return number;
      }
    }
    throw unexpected("an integer from " + min + " to " + max);
  }

  public double asNonNegative(String unit) throws JsonException {
    if (content instanceof Number number
        && Double.isFinite(number.doubleValue())
        && number.doubleValue() >= 0) {
      return number.doubleValue();
    }
    throw unexpected("a number of " + unit + ", 0 or more");
  }

  public double asFraction() throws JsonException {
    if (asNonNegative("share") > 1) {
      throw unexpected("a share from 0 to 1");
    }
    return asNonNegative("share");
  }

  /** The constant whose name, as given by {@code nameOf}, is this string. */
  public <E extends Enum<E>> E asEnum(Class<E> type, Function<E, String> nameOf)
      throws JsonException {
    List<E> constants = List.of(type.getEnumConstants());
    for (E constant : constants) {
      if (nameOf.apply(constant).equals(content)) {
        return constant;
      }
    }
    throw unexpected("one of " + constants.stream().map(nameOf).collect(Collectors.joining(", ")));
  }

  public JsonException unexpected(String expected) {
    return new JsonException(origin + ": got " + describe() + ", expected " + expected);
  }

  public @Nullable String getString(String name) {
    return get(name).content instanceof String text ? text : null;
  }

  public @Nullable Long getLong(String name) {
    Object number = get(name).content;
    return number instanceof Integer || number instanceof Long
        ? ((Number) number).longValue()
        : null;
  }

  public @Nullable Double getDouble(String name) {
    return get(name).content instanceof Number number ? number.doubleValue() : null;
  }

  public @Nullable Boolean getBoolean(String name) {
    return get(name).content instanceof Boolean flag ? flag : null;
  }

  public @Nullable JsonValue getObject(String name) {
    JsonValue field = get(name);
    return field.content instanceof Map ? field : null;
  }

  /** The non-null elements of an array; null unless there is an array and all are objects. */
  public @Nullable List<JsonValue> getObjects(String name) {
    JsonValue field = get(name);
    return field.content instanceof List
            && field.elements().allMatch(each -> each.content instanceof Map)
        ? field.elements().toList()
        : null;
  }

  /** The numbers of an array and its nested arrays; other elements are skipped. */
  public List<Double> getDoubles(String name) {
    return get(name).numbers().toList();
  }

  /** The non-null elements of an array, each as by {@link #toString}; empty without an array. */
  public List<String> getStrings(String name) {
    return get(name).elements().map(JsonValue::toString).toList();
  }

  /** The value for messages, without nulls: an object reads {@code a=1, b=text}. */
  @Override
  public String toString() {
    if (content instanceof Map<?, ?> fields) {
      return fields.entrySet().stream()
          .filter(field -> field.getValue() instanceof JsonValue value && !value.isNull())
          .map(field -> field.getKey() + "=" + field.getValue())
          .collect(Collectors.joining(", "));
    }
    return String.valueOf(content instanceof List ? elements().toList() : content);
  }

  /** The field, or JSON's null if it is absent. */
  private JsonValue get(String name) {
    return content instanceof Map<?, ?> fields && fields.get(name) instanceof JsonValue field
        ? field
        : new JsonValue(origin, null);
  }

  private Stream<JsonValue> elements() {
    return content instanceof List<?> list
        ? list.stream().map(JsonValue.class::cast).filter(each -> !each.isNull())
        : Stream.empty();
  }

  private Stream<Double> numbers() {
    return content instanceof Number number
        ? Stream.of(number.doubleValue())
        : elements().flatMap(JsonValue::numbers);
  }

  private String describe() {
    if (content instanceof Map) {
      return "an object";
    }
    if (content instanceof List) {
      return "a list";
    }
    String text = String.valueOf(content);
    String cut =
        text.length() <= MAX_QUOTED_CHARACTERS
            ? text
            : text.substring(0, MAX_QUOTED_CHARACTERS) + "…";
    return content instanceof String ? '"' + cut + '"' : cut;
  }

  @SuppressWarnings("unchecked")
  private Map<String, JsonValue> object() throws JsonException {
    if (content instanceof Map<?, ?> map) {
      return (Map<String, JsonValue>) map;
    }
    throw unexpected("an object");
  }
}
