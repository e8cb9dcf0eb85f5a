package io.quorate.cli.importer;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import io.quorate.command.CommandException;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.CharBuffer;
import java.util.Collections;
import java.util.HashSet;
import java.util.Locale;
import java.util.Set;

/** The formats that can be imported. */
public enum DumpFormat {
  /** {@code {"key":TEXT,"value":TEXT}} for each key, on lines or in an array. */
  QUORATE,
  /** {@code {"header":{...},"kvs":[{"key":BASE64,"value":BASE64,"lease":ID}]}}. */
  ETCD,
  /** {@code [{"key":TEXT,"flags":NUMBER,"value":BASE64}]}. */
  CONSUL,
  /** {@code {KEY:VALUE}}. */
  OBJECT;

  private static final int LOOKAHEAD_CHARS = 64 << 10;
  private static final Set<String> ETCD_PATHS =
      Set.of("/header/cluster_id", "/header/revision", "/kvs/0/key");
  private static final Set<String> OWN_FIELDS =
      Set.of("value_base64", "expires_at_ms", "lease", "revision");

  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT);
  }

  /** Recognizes the format by the fields of the first object, and consumes no input. */
  static DumpFormat detect(BufferedReader text) throws IOException, CommandException {
    Set<String> fields = new HashSet<>();
    boolean array = false;
    boolean complete = false;
    try (JsonParser json = new JsonFactory().createParser(peek(text))) {
      array = json.nextToken() == JsonToken.START_ARRAY;
      int depth = array ? 2 : 1;
      while (!complete && json.nextToken() != null) {
        var context = json.getParsingContext();
        complete = context.getNestingDepth() < depth;
        if (json.hasToken(JsonToken.FIELD_NAME)) {
          if (context.getNestingDepth() == depth) {
            fields.add(json.currentName().toLowerCase(Locale.ROOT));
          } else if (ETCD_PATHS.contains(context.pathAsPointer().toString())) {
            return ETCD;
          }
        }
      }
    } catch (JsonProcessingException cutOffOrInvalid) {
      // The fields so far decide. The parser reports a real error, with its line.
    }
    boolean own = !Collections.disjoint(fields, OWN_FIELDS);
    boolean hasValue = fields.contains("value") || fields.contains("value_base64");
    if (fields.contains("flags") && (array || (fields.contains("key") && hasValue))) {
      return CONSUL;
    }
    if (array && hasValue && !own) {
      throw CommandException.badUsage(
          "the values in this array may be text or Base64; give --format quorate for text, or --format consul");
    }
    // A long value can hide a key that follows it.
    boolean entry =
        fields.contains("key") ? hasValue || own : hasValue && !complete && fields.size() == 1;
    return array || entry ? QUORATE : OBJECT;
  }

  private static String peek(BufferedReader text) throws IOException {
    CharBuffer start = CharBuffer.allocate(LOOKAHEAD_CHARS);
    text.mark(LOOKAHEAD_CHARS + 1);
    for (int read = 0; read >= 0 && start.hasRemaining(); ) {
      read = text.read(start);
    }
    text.reset();
    return start.flip().toString();
  }
}
