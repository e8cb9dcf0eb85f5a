package io.quorate.http.text;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.StreamReadFeature;
import com.fasterxml.jackson.core.io.JsonStringEncoder;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * JSON helpers. Output is always a single line: U+0085, U+2028 and U+2029 are escaped, because some
 * clients treat them as line breaks.
 */
public final class JsonText {

  /** Creates parsers that reject duplicate fields. */
  public static final JsonFactory FACTORY =
      JsonFactory.builder().enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION).build();

  private static final int NANOS_DIGITS_OF_MILLI = 6;

  private JsonText() {}

  /** Returns the parser's error message without its source location. */
  public static String describe(JsonProcessingException malformed) {
    String message = malformed.getOriginalMessage();
    int index = message.indexOf(" (start marker at");
    return index < 0 ? message : message.substring(0, index);
  }

  /** Writes the fields of an object. */
  public interface Part {
    void write(JsonGenerator json) throws IOException;
  }

  /** Returns the UTF-8 encoding of an object whose fields {@code fields} writes. */
  public static byte[] object(Part fields) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream(256);
    try (JsonGenerator json = FACTORY.createGenerator(bytes)) {
      json.writeStartObject();
      fields.write(json);
      json.writeEndObject();
    } catch (IOException impossible) {
      throw new UncheckedIOException(impossible);
    }
    return escapeLineBreaks(bytes.toByteArray());
  }

  private static byte[] escapeLineBreaks(byte[] json) {
    if (AsciiText.isAscii(json)) {
      return json;
    }
    for (int i = 0; i < json.length; i++) {
      if (json[i] < 0 && isLineEnd(json, i)) {
        return escapeLineBreaks(new String(json, StandardCharsets.UTF_8))
            .getBytes(StandardCharsets.UTF_8);
      }
    }
    return json;
  }

  /** Whether a Unicode line break starts at this index. In UTF-8: c2 85, e2 80 a8 or e2 80 a9. */
  private static boolean isLineEnd(byte[] json, int at) {
    int first = json[at] & 0xff;
    int second = at + 1 < json.length ? json[at + 1] & 0xff : 0;
    int third = at + 2 < json.length ? json[at + 2] & 0xff : 0;
    return (first == 0xc2 && second == 0x85)
        || (first == 0xe2 && second == 0x80 && (third | 1) == 0xa9);
  }

  private static String escapeLineBreaks(String json) {
    return json.replace("\u0085", "\\u0085")
        .replace("\u2028", "\\u2028")
        .replace("\u2029", "\\u2029");
  }

  /** Escapes text for use inside a JSON string, as UTF-8. */
  public static byte[] quoted(String text) {
    return escapeLineBreaks(JsonStringEncoder.getInstance().quoteAsUTF8(text));
  }

  /** Returns the start of an object, which ends with a comma instead of a brace. */
  public static byte[] objectPrefix(Part fields) {
    byte[] text = object(fields);
    text[text.length - 1] = ',';
    return text;
  }

  /** Returns the end of an object, which starts with a comma instead of a brace. */
  public static byte[] objectSuffix(Part fields) {
    byte[] text = object(fields);
    text[0] = ',';
    return text;
  }

  /** Writes nanoseconds as a number of milliseconds, with as many decimals as it needs. */
  public static void millis(JsonGenerator json, String name, @Nullable Long nanos)
      throws IOException {
    json.writeFieldName(name);
    if (nanos == null) {
      json.writeNull();
    } else {
      BigDecimal millis = BigDecimal.valueOf(nanos, NANOS_DIGITS_OF_MILLI);
      json.writeNumber(millis.stripTrailingZeros().toPlainString());
    }
  }

  /** Writes the fields of the object that represents a value. */
  public interface Fields<T> {
    void write(JsonGenerator json, T value) throws IOException;
  }

  /** Writes an array with one object for each value. */
  public static <T> void array(JsonGenerator json, String name, List<T> values, Fields<T> fields)
      throws IOException {
    json.writeArrayFieldStart(name);
    for (T value : values) {
      json.writeStartObject();
      fields.write(json, value);
      json.writeEndObject();
    }
    json.writeEndArray();
  }
}
