package io.quorate.admin.importer;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonFactoryBuilder;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonLocation;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.exc.StreamConstraintsException;
import io.quorate.command.Base64Text;
import io.quorate.command.CommandException;
import java.io.IOException;
import java.io.InputStream;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import java.util.regex.Pattern;

/** Reads keys and values from a stream of JSON tokens. Each error names its line and column. */
final class JsonInput {
  /** No node accepts more, whatever its {@code MAX_VALUE_BYTES}. */
  private static final int MAX_VALUE_BYTES = 16 << 20;

  private static final Pattern ZERO = Pattern.compile("0(\\.0+)?");
  private static final String TOO_LARGE = "the value has more than 16 MiB; split it";
  static final String NOT_UNICODE = "the text is not valid Unicode; save the file as UTF-8";

  static final JsonFactory JSON =
      new JsonFactoryBuilder()
          // The names of a plain object are keys, so there may be millions. The bounded table of
          // names must stay on: without it, Jackson replaces invalid UTF-8 instead of refusing it.
          .disable(JsonFactory.Feature.INTERN_FIELD_NAMES)
          .disable(JsonFactory.Feature.FAIL_ON_SYMBOL_HASH_OVERFLOW)
          .streamReadConstraints(
              StreamReadConstraints.builder().maxStringLength(MAX_VALUE_BYTES / 3 * 4 + 4).build())
          .build();

  private final JsonParser json;
  private boolean blank = true;

  /** Jackson detects UTF-8, UTF-16 and UTF-32, with or without a byte order mark. */
  JsonInput(InputStream bytes) throws IOException {
    this.json = JSON.createParser(bytes);
  }

  /** Moves to the next value. Returns false at the end of the enclosing array, or of the input. */
  boolean nextElement() throws IOException {
    if (json.nextToken() == null) {
      return false;
    }
    blank = false;
    return !is(JsonToken.END_ARRAY);
  }

  /** Whether nothing but white space has been read. */
  boolean isBlank() {
    return blank;
  }

  /** Moves to the value of the next field. Returns false at the end of the object. */
  boolean nextField() throws IOException {
    return json.nextValue() != JsonToken.END_OBJECT;
  }

  String name() throws IOException {
    return json.currentName();
  }

  boolean is(JsonToken token) {
    return json.hasToken(token);
  }

  /** Whether the value that has just ended was in no array or object. */
  boolean isAtTopLevel() {
    return json.getParsingContext().inRoot();
  }

  void require(JsonToken token, String expected) throws CommandException {
    if (!is(token)) {
      throw error("expected " + expected);
    }
  }

  void skip() throws IOException {
    json.skipChildren();
  }

  /** A string's content, or a number or Boolean as it is spelled. */
  String text() throws IOException, CommandException {
    if (json.currentToken().isStructStart()) {
      throw error("'" + name() + "' takes a string or a number");
    }
    return json.getText();
  }

  boolean isZero() throws IOException, CommandException {
    return ZERO.matcher(text()).matches();
  }

  byte[] utf8(String text) throws CommandException {
    // An escape can spell half of a surrogate pair, which getBytes replaces with '?'.
    byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
    if (!new String(bytes, StandardCharsets.UTF_8).equals(text)) {
      throw error(NOT_UNICODE);
    }
    return limited(bytes);
  }

  byte[] base64() throws IOException, CommandException {
    byte[] value = Base64Text.tryDecode(text().getBytes(StandardCharsets.ISO_8859_1));
    if (value == null) {
      throw error("'" + name() + "' is not Base64; encode it as in RFC 4648, section 4");
    }
    return limited(value);
  }

  private byte[] limited(byte[] value) throws CommandException {
    if (value.length > MAX_VALUE_BYTES) {
      throw error(TOO_LARGE);
    }
    return value;
  }

  /** A string's content, or any other value as compact JSON. Numbers keep their spelling. */
  byte[] value() throws IOException, CommandException {
    if (!json.currentToken().isStructStart()) {
      return utf8(json.getText());
    }
    StringWriter copy = new StringWriter();
    try (JsonGenerator out = JSON.createGenerator(copy)) {
      out.copyCurrentEvent(json);
      while (!out.getOutputContext().inRoot()) {
        if (json.nextToken().isNumeric()) {
          out.writeNumber(json.getText());
        } else {
          out.copyCurrentEvent(json);
        }
        if (copy.getBuffer().length() > MAX_VALUE_BYTES) {
          throw error(TOO_LARGE);
        }
      }
    }
    return utf8(copy.toString());
  }

  JsonLocation location() {
    return json.currentTokenLocation();
  }

  CommandException error(String problem) {
    return error(location(), problem);
  }

  static CommandException error(JsonLocation at, String problem) {
    return CommandException.badUsage(
        "line " + at.getLineNr() + ", column " + at.getColumnNr() + ": " + problem);
  }

  CommandException syntaxError(JsonProcessingException cause) {
    String message = cause.getOriginalMessage();
    if (cause instanceof StreamConstraintsException) {
      return error(
          message.startsWith("String")
              ? TOO_LARGE
              : "a name or number is too long, or the nesting too deep");
    }
    JsonLocation at = Objects.requireNonNullElse(cause.getLocation(), json.currentLocation());
    if (message.contains("end-of-input")) {
      return error(at, "the input ends within a JSON value; export or copy it again");
    }
    if (message.startsWith("Invalid UTF-8")) {
      return error(at, NOT_UNICODE);
    }
    if (message.contains("'\ufeff'")) {
      return error(
          at, "a byte order mark is within the text, as in joined files; import them one by one");
    }
    // Jackson goes on to name its own settings.
    String problem =
        message.replaceFirst(
            "(?s)( \\(for |: enable | \\(not recognized|: was expecting \\().*", "");
    return error(
        at,
        "invalid JSON: "
            + problem
            + (json.getParsingContext().inRoot() ? "; import --help lists the formats" : ""));
  }
}
