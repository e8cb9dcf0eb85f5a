package io.quorate.command;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The streams and the variables of a command. Text is always written as UTF-8, which is how it is
 * stored. Its {@link ControlCharacters} are escaped, whoever has supplied it. Only bytes that are
 * written to {@code out} or {@code err} pass unchanged.
 */
public record Terminal(
    InputStream in, OutputStream out, PrintStream err, Map<String, String> variables) {
  static final String PROGRAM_VARIABLE = "QUORATE_COMMAND";

  public Terminal {
    err = new TextPrinter(err);
  }

  /** Writes the fields of a JSON object. */
  public interface Fields {
    void write(JsonGenerator json) throws IOException;
  }

  public void println(String line) throws IOException {
    println(line, out);
  }

  private static void println(String line, OutputStream stream) throws IOException {
    stream.write((ControlCharacters.escape(line) + "\n").getBytes(StandardCharsets.UTF_8));
  }

  /** Prints a value's exact bytes, unless a terminal would obey them. */
  public void printValue(byte[] value) throws IOException {
    if (!Screen.showsOutput()) {
      out.write(value);
      return;
    }
    String text = Formats.utf8(value);
    String shown = text == null ? Formats.visible(value) : ControlCharacters.escape(text);
    out.write(shown.getBytes(StandardCharsets.UTF_8));
  }

  /**
   * Standard output for a command that must go on if a write fails. The runner reports the failure
   * at the end.
   */
  public PrintStream printer() {
    return new TextPrinter(out);
  }

  /** Prints an object on one line. */
  public void printJson(Fields fields) throws IOException {
    printJson(fields, out);
  }

  static void printJson(Fields fields, OutputStream stream) throws IOException {
    ByteArrayOutputStream line = new ByteArrayOutputStream();
    try (JsonGenerator json = new JsonFactory().createGenerator(line)) {
      json.writeStartObject();
      fields.write(json);
      json.writeEndObject();
    }
    println(line.toString(StandardCharsets.UTF_8), stream);
  }

  /** The variable's value; null if it is not set, or blank. */
  public @Nullable String variable(String name) {
    String value = variables.get(name);
    return value == null || value.isBlank() ? null : value;
  }

  /** What the user has typed to run this program. */
  public String program() {
    return Objects.requireNonNullElse(variable(PROGRAM_VARIABLE), "quorate");
  }

  /** Where a command keeps its temporary files. */
  public Path temporaryDirectory() {
    return Path.of(
        Objects.requireNonNullElse(variable("TMPDIR"), System.getProperty("java.io.tmpdir")));
  }
}
