package io.quorate.command;

import com.fasterxml.jackson.core.ErrorReportConfiguration;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.StreamWriteConstraints;
import com.fasterxml.jackson.core.io.ContentReference;
import com.fasterxml.jackson.core.io.IOContext;
import com.fasterxml.jackson.core.json.ByteSourceJsonBootstrapper;
import com.fasterxml.jackson.core.util.BufferRecycler;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.PushbackInputStream;
import java.nio.charset.Charset;
import java.nio.charset.CodingErrorAction;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/**
 * Decodes what users save: UTF-8, UTF-16 or UTF-32. Text without a byte order mark must begin with
 * an ASCII character, as JSON, PEM and settings do.
 */
public final class TextInput {
  /**
   * Replaces undecodable bytes. No valid text has a lone surrogate, so {@link #toUtf8} finds the
   * fault later, when its line is known.
   */
  private static final String UNDECODABLE = "\udfff";

  private static final int BYTE_ORDER_MARK = 0xfeff;
  private static final int START_BYTES = 4;

  private TextInput() {}

  /** The text without a byte order mark. Undecodable bytes, as in an old comment, become U+FFFD. */
  public static String decode(byte[] bytes) throws IOException {
    return new String(bytes, charsetOf(bytes)).replaceFirst("^\\uFEFF", "");
  }

  /** For data, which must pass through {@link #toUtf8}. Skips byte order marks. */
  public static BufferedReader open(InputStream bytes) throws IOException {
    PushbackInputStream in = new PushbackInputStream(bytes, START_BYTES);
    byte[] start = in.readNBytes(START_BYTES);
    in.unread(start);
    var decoder =
        charsetOf(start)
            .newDecoder()
            .onMalformedInput(CodingErrorAction.REPLACE)
            .replaceWith(UNDECODABLE);
    BufferedReader text = new BufferedReader(new InputStreamReader(in, decoder));
    do {
      text.mark(1);
    } while (text.read() == BYTE_ORDER_MARK);
    text.reset();
    return text;
  }

  /**
   * The encoding that Jackson detects. Its own readers would not do: they replace undecodable bytes
   * with a valid character.
   */
  public static Charset charsetOf(byte[] bytes) throws IOException {
    // Jackson overlooks the byte order mark of an otherwise empty file.
    byte[] start = " ".repeat(START_BYTES).getBytes(StandardCharsets.US_ASCII);
    System.arraycopy(bytes, 0, start, 0, Math.min(bytes.length, START_BYTES));
    try (var context =
        new IOContext(
            StreamReadConstraints.defaults(),
            StreamWriteConstraints.defaults(),
            ErrorReportConfiguration.defaults(),
            new BufferRecycler(),
            ContentReference.unknown(),
            /* managedResource= */ false)) {
      var detector = new ByteSourceJsonBootstrapper(context, start, 0, start.length);
      return Charset.forName(detector.detectEncoding().getJavaName());
    }
  }

  /** Null if the text was undecodable, or has an escaped lone surrogate. */
  public static byte @Nullable [] toUtf8(String text) {
    for (int i = 0; i < text.length(); ) {
      int c = text.codePointAt(i);
      if (c >= Character.MIN_SURROGATE && c <= Character.MAX_SURROGATE) {
        return null;
      }
      i += Character.charCount(c);
    }
    return text.getBytes(StandardCharsets.UTF_8);
  }
}
