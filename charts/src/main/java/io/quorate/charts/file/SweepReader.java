package io.quorate.charts.file;

import com.fasterxml.jackson.core.JacksonException;
import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonLocation;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonPointer;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.StreamReadFeature;
import com.fasterxml.jackson.core.io.JsonEOFException;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.exc.MismatchedInputException;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.quorate.charts.EnumNames;
import io.quorate.charts.Sweep;
import io.quorate.charts.json.Expect;
import io.quorate.charts.json.Expect.InvalidFieldException;
import io.quorate.charts.json.Json;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reads a sweep's file, and turns any failure into one line with the location of its cause. */
final class SweepReader {
  private static final int MAX_MIB = 16;
  private static final int MAX_QUOTED_CHARACTERS = 40;

  /** The parts of the parser's messages that are about its Java API. */
  private static final Pattern API_ADVICE =
      Pattern.compile(
          ", from `[^`]*`|(: enable `| \\((for \\w+ starting|not recognized|consider enabling)).*");

  private static final JsonFactory PARSERS =
      JsonFactory.builder()
          .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
          .streamReadConstraints(StreamReadConstraints.builder().maxNestingDepth(16).build())
          .build();

  private static final Map<Class<?>, String> TYPE_NAMES =
      Map.of(
          String.class, "a string",
          boolean.class, "true or false",
          Boolean.class, "true or false",
          int.class, "an integer",
          long.class, "an integer",
          double.class, "a number",
          Double.class, "a number",
          Sweep.Point.class, "a list");

  record Header(int schema) {}

  private final Path file;
  private final byte[] content;

  private SweepReader(Path file, byte[] content) {
    this.file = file;
    this.content = content;
  }

  static Sweep read(Path file) throws UnusableSweepException {
    try (InputStream in = Files.newInputStream(file)) {
      SweepReader reader = new SweepReader(file, in.readNBytes(MAX_MIB << 20));
      if (in.read() >= 0) {
        throw reader.refusal(null, ": more than " + MAX_MIB + " MiB; expected a sweep's results");
      }
      return reader.bind(reader.parse());
    } catch (NoSuchFileException e) {
      throw new UnusableSweepException(file + ": no such file; expected a sweep's results");
    } catch (IOException e) {
      throw new UnusableSweepException(file + ": cannot be read: " + e.getMessage());
    }
  }

  private JsonNode parse() throws IOException, UnusableSweepException {
    try (JsonParser parser = PARSERS.createParser(content)) {
      JsonNode json = Json.MAPPER.readTree(parser);
      if (json == null) {
        throw refusal(null, ": the file is empty; expected a sweep's results");
      }
      if (parser.nextToken() != null) {
        throw refusal(parser.currentTokenLocation(), ": expected the end of the file");
      }
      return json;
    } catch (JacksonException e) {
      JsonLocation at = e.getLocation();
      if (e instanceof JsonEOFException || (at != null && at.getByteOffset() >= content.length)) {
        throw refusal(at, ": the file ends too early; expected the rest of it");
      }
      String cause = API_ADVICE.matcher(e.getOriginalMessage()).replaceAll("");
      throw refusal(at, ": not well-formed JSON: " + cause);
    }
  }

  private Sweep bind(JsonNode json) throws IOException, UnusableSweepException {
    try {
      Expect.that(json.isObject(), "", "an object");
      boolean known = Json.MAPPER.treeToValue(json, Header.class).schema() == Sweep.SCHEMA;
      Expect.that(known, "/schema", Sweep.SCHEMA + ", the schema this program reads");
      // In older files, each round is one block.
      for (JsonNode result : json.path("results")) {
        if (result.has("rounds") && !result.hasNonNull("blocks")) {
          ((ObjectNode) result).set("blocks", result.get("rounds"));
        }
      }
      Sweep sweep = Json.MAPPER.treeToValue(json, Sweep.class);
      SweepValidator.validate(sweep);
      return sweep;
    } catch (InvalidFieldException invalid) {
      throw unexpected(json, invalid.pointer, invalid.expected);
    } catch (JsonMappingException e) {
      String pointer =
          e.getPath().stream()
              .map(step -> "/" + (step.getIndex() < 0 ? step.getFieldName() : step.getIndex()))
              .collect(Collectors.joining());
      throw e.getCause() instanceof InvalidFieldException invalid
          ? unexpected(json, pointer + invalid.pointer, invalid.expected)
          : unexpected(json, pointer, expectedType(e));
    }
  }

  private static String expectedType(JsonMappingException e) {
    Class<?> type = e instanceof MismatchedInputException input ? input.getTargetType() : null;
    if (type == null) {
      return "another value";
    }
    if (type.getEnumConstants() instanceof Enum<?>[] constants) {
      return "one of " + String.join(", ", Stream.of(constants).map(EnumNames::of).toList());
    }
    return TYPE_NAMES.getOrDefault(
        type, List.class.isAssignableFrom(type) ? "a list" : "an object");
  }

  private UnusableSweepException unexpected(JsonNode json, String pointer, String expected)
      throws IOException {
    JsonPointer at = JsonPointer.compile(pointer);
    String problem = "got " + describe(json.at(at)) + ", expected " + expected;
    if (json.at(at).isMissingNode()) {
      problem = "expected a field \"" + at.last().getMatchingProperty() + "\", found none";
      at = at.head();
    }
    return refusal(locate(at), (at.matches() ? "" : ", " + at) + ": " + problem);
  }

  /** A tree has no locations, so this parses the content again. */
  private @Nullable JsonLocation locate(JsonPointer at) throws IOException {
    try (JsonParser parser = PARSERS.createParser(content)) {
      while (parser.nextValue() != null) {
        if (parser.getParsingContext().pathAsPointer().equals(at)) {
          return parser.currentTokenLocation();
        }
      }
      return null;
    }
  }

  private static String describe(JsonNode value) {
    if (value.isContainerNode()) {
      return value.isArray() ? "a list" : "an object";
    }
    String text = value.asText();
    if (text.length() > MAX_QUOTED_CHARACTERS) {
      text = text.substring(0, MAX_QUOTED_CHARACTERS) + "…";
    }
    return value.isTextual() ? '"' + text + '"' : text;
  }

  private UnusableSweepException refusal(@Nullable JsonLocation at, String problem) {
    String location = at == null ? "" : ": line " + at.getLineNr() + ", column " + at.getColumnNr();
    return new UnusableSweepException(file + location + problem);
  }
}
