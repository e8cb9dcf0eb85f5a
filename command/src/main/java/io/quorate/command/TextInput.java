package io.quorate.command;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import org.apache.commons.io.ByteOrderMark;
import org.apache.commons.io.input.BOMInputStream;

/** Text as users save it: UTF-8, unless a byte order mark names UTF-16 or UTF-32. */
public final class TextInput {
  /** What {@link #text} has in place of bytes that it cannot decode. */
  public static final String UNDECODABLE = "\ufffd";

  private final Charset charset;
  private final byte[] content;

  private TextInput(Charset charset, byte[] content) {
    this.charset = charset;
    this.content = content;
  }

  public static TextInput of(byte[] bytes) throws IOException {
    try (BOMInputStream in = open(new ByteArrayInputStream(bytes))) {
      Charset charset =
          in.hasBOM() ? Charset.forName(in.getBOMCharsetName()) : StandardCharsets.UTF_8;
      return new TextInput(charset, in.readAllBytes());
    }
  }

  /** The bytes after the byte order mark, for a parser that detects the encoding without one. */
  public static InputStream skipMark(InputStream bytes) throws IOException {
    return open(bytes);
  }

  private static BOMInputStream open(InputStream bytes) throws IOException {
    return BOMInputStream.builder()
        .setInputStream(bytes)
        .setByteOrderMarks(
            ByteOrderMark.UTF_8,
            ByteOrderMark.UTF_16LE,
            ByteOrderMark.UTF_16BE,
            ByteOrderMark.UTF_32LE,
            ByteOrderMark.UTF_32BE)
        .get();
  }

  public Charset charset() {
    return charset;
  }

  /** The text, in which undecodable bytes, as in an old comment, have been replaced. */
  public String text() throws NotTextException {
    return requireText(new String(content, charset));
  }

  /** The text of data, which no replacement may alter. */
  public String exactText() throws NotTextException {
    try {
      return requireText(charset.newDecoder().decode(ByteBuffer.wrap(content)).toString());
    } catch (CharacterCodingException invalid) {
      throw new NotTextException("is not valid Unicode; save it as UTF-8");
    }
  }

  /** Zero bytes are valid UTF-8, so the decoder accepts UTF-16 that lacks its mark. */
  private static String requireText(String text) throws NotTextException {
    if (text.startsWith("\0") || text.startsWith("\0", 1)) {
      throw new NotTextException(
          "is binary, or UTF-16 without a byte order mark; save it as UTF-8");
    }
    return text;
  }

  /** The message names cause and remedy, and is phrased to follow the name of the input. */
  public static final class NotTextException extends IOException {
    private static final long serialVersionUID = 1L;

    NotTextException(String message) {
      super(message);
    }
  }
}
