package io.quorate.command;

import com.fasterxml.jackson.core.JsonGenerator;
import io.quorate.client.KeyValue;
import io.quorate.client.Revision;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** Formats keys, values and times for output. */
public final class Formats {
  private static final byte[] HEX_DIGITS = "0123456789abcdef".getBytes(StandardCharsets.US_ASCII);

  private Formats() {}

  /**
   * Text for one cell of one line. Backslashes and {@link ControlCharacters} are escaped, as
   * printf's %b reads them.
   */
  public static String visible(String text) {
    int special = nextSpecial(text, 0);
    if (special == text.length()) {
      return text;
    }
    StringBuilder cell = new StringBuilder();
    int copied = 0;
    for (; special < text.length(); special = nextSpecial(text, copied)) {
      cell.append(text, copied, special).append(escape(text.codePointAt(special)));
      copied = text.offsetByCodePoints(special, 1);
    }
    return cell.append(text, copied, special).toString();
  }

  /** The index of the next character that needs an escape, or the text's length. */
  private static int nextSpecial(String text, int from) {
    for (int i = from; i < text.length(); i++) {
      int c = text.codePointAt(i);
      if (c == '\\' || ControlCharacters.includes(c)) {
        return i;
      }
    }
    return text.length();
  }

  private static String escape(int special) {
    return switch (special) {
      case '\\' -> "\\\\";
      case '\n' -> "\\n";
      case '\t' -> "\\t";
      default -> hex(Character.toString(special).getBytes(StandardCharsets.UTF_8));
    };
  }

  /** Writes what {@link #visible(byte[])} returns, without decoding plain ASCII. */
  public static void writeVisible(OutputStream out, byte[] value) throws IOException {
    if (isPlainAscii(value)) {
      out.write(value);
      return;
    }
    String text = utf8(value);
    out.write(text == null ? hexBytes(value) : visible(text).getBytes(StandardCharsets.UTF_8));
  }

  private static boolean isPlainAscii(byte[] bytes) {
    for (byte b : bytes) {
      if (b < ' ' || b > '~' || b == '\\') {
        return false;
      }
    }
    return true;
  }

  /** As {@link #visible(String)}. All bytes of a value that is not UTF-8 are escaped. */
  public static String visible(byte[] value) {
    if (isPlainAscii(value)) {
      return new String(value, StandardCharsets.US_ASCII);
    }
    String text = utf8(value);
    return text == null ? hex(value) : visible(text);
  }

  /** A time in whole seconds, minutes, hours or days. */
  public static String rounded(Duration time) {
    if (time.toMinutes() < 2) {
      return time.toSeconds() + " s";
    } else if (time.toHours() < 2) {
      return time.toMinutes() + " min";
    }
    return time.toDays() < 2 ? time.toHours() + " h" : time.toDays() + " d";
  }

  private static String hex(byte[] bytes) {
    return new String(hexBytes(bytes), StandardCharsets.US_ASCII);
  }

  /** With a prefix, {@code HexFormat} takes several times as long. */
  private static byte[] hexBytes(byte[] bytes) {
    byte[] escapes = new byte[4 * bytes.length];
    int next = 0;
    for (byte b : bytes) {
      escapes[next++] = '\\';
      escapes[next++] = 'x';
      escapes[next++] = HEX_DIGITS[(b >> 4) & 0xf];
      escapes[next++] = HEX_DIGITS[b & 0xf];
    }
    return escapes;
  }

  /** Writes the fields of an entry, named as in the HTTP API. */
  public static void writeEntry(JsonGenerator json, KeyValue entry, boolean withValue)
      throws IOException {
    json.writeStringField("key", entry.key());
    if (withValue) {
      writeValue(json, entry.value());
    }
    writeRevision(json, entry.revision());
    writeLifetime(json, entry);
  }

  /** Writes the field {@code value}, or {@code value_base64} unless the value is UTF-8. */
  public static void writeValue(JsonGenerator json, byte[] value) throws IOException {
    String text = utf8(value);
    if (text == null) {
      json.writeBinaryField("value_base64", value);
    } else {
      json.writeStringField("value", text);
    }
  }

  private static void writeLifetime(JsonGenerator json, KeyValue entry) throws IOException {
    if (entry.expiresAt().isPresent()) {
      json.writeNumberField("expires_at_ms", entry.expiresAt().get().toEpochMilli());
    }
    if (entry.grace().isPresent()) {
      json.writeNumberField("grace_ms", entry.grace().get().toMillis());
    }
    if (entry.lease().isPresent()) {
      json.writeStringField("lease", entry.lease().get());
    }
  }

  public static void writeRevision(JsonGenerator json, Revision revision) throws IOException {
    json.writeStringField("revision", revision.toString());
    json.writeNumberField("epoch", revision.epoch());
    json.writeNumberField("version", revision.version());
  }

  /** Null unless the bytes are UTF-8. */
  static @Nullable String utf8(byte[] bytes) {
    // This constructor is much faster than a decoder, but replaces what is not UTF-8.
    String text = new String(bytes, StandardCharsets.UTF_8);
    if (text.indexOf('\ufffd') < 0) {
      return text;
    }
    try {
      return StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(bytes)).toString();
    } catch (CharacterCodingException binary) {
      return null;
    }
  }
}
