package io.quorate.cli.importer;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.PushbackInputStream;
import java.nio.charset.Charset;
import java.nio.charset.CodingErrorAction;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import org.jspecify.annotations.Nullable;

/** Decodes JSON text in any Unicode encoding, with or without a byte order mark. */
public final class TextInput {
  /**
   * Replaces undecodable bytes. No valid text has a lone surrogate, so {@link #toUtf8} finds the
   * fault later, when its line is known.
   */
  private static final String UNDECODABLE = "\udfff";

  private static final int BYTE_ORDER_MARK = 0xfeff;

  private TextInput() {}

  public static BufferedReader open(InputStream bytes) throws IOException {
    PushbackInputStream in = new PushbackInputStream(bytes, 4);
    byte[] start = in.readNBytes(4);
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

  /** JSON begins with an ASCII character, so its zero bytes show the encoding (RFC 4627). */
  private static Charset charsetOf(byte[] start) {
    String hex = HexFormat.of().formatHex(start);
    if (hex.matches("(fffe|..00)0000")) {
      return Charset.forName("UTF-32LE");
    }
    if (hex.startsWith("0000")) {
      return Charset.forName("UTF-32BE");
    }
    if (hex.matches("(fffe|..00).*")) {
      return StandardCharsets.UTF_16LE;
    }
    return hex.matches("(feff|00).*") ? StandardCharsets.UTF_16BE : StandardCharsets.UTF_8;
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
