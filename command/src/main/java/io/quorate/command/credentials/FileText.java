package io.quorate.command.credentials;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/** Reads small text files in the encodings in which editors save them. */
public final class FileText {

  private static final int MAX_BYTES = 1 << 20;
  private static final char BYTE_ORDER_MARK = '\ufeff';

  private FileText() {}

  /**
   * The text without a byte order mark.
   *
   * @param variable the variable or flag that names the file, for error messages
   */
  public static String read(String variable, Path file) throws UnusableFileException {
    try {
      if (Files.size(file) > MAX_BYTES) {
        throw new UnusableFileException(
            variable + ": " + file + " has more than " + MAX_BYTES + " bytes, which is the limit");
      }
      byte[] bytes = Files.readAllBytes(file);
      String text = new String(bytes, encoding(bytes));
      return !text.isEmpty() && text.charAt(0) == BYTE_ORDER_MARK ? text.substring(1) : text;
    } catch (NoSuchFileException missing) {
      throw new UnusableFileException(variable + ": there is no file " + file);
    } catch (AccessDeniedException denied) {
      throw new UnusableFileException(variable + ": no permission to read " + file);
    } catch (IOException unreadable) {
      throw new UnusableFileException(
          variable + ": " + file + " cannot be read: " + unreadable.getMessage());
    }
  }

  /**
   * Appends a line in the file's encoding, also if the file lacks a final line break or does not
   * exist.
   */
  public static void appendLine(Path file, String line) throws IOException {
    byte[] bytes = Files.exists(file) ? Files.readAllBytes(file) : new byte[0];
    Charset encoding = encoding(bytes);
    String before = new String(bytes, encoding);
    String separator = before.isEmpty() || before.endsWith("\n") ? "" : "\n";
    Files.writeString(
        file,
        separator + line + "\n",
        encoding,
        StandardOpenOption.CREATE,
        StandardOpenOption.APPEND);
  }

  /** Keys, certificates and tokens are ASCII; the first two bytes therefore reveal UTF-16. */
  public static Charset encoding(byte[] bytes) {
    if (bytes.length >= 2 && (bytes[0] == (byte) 0xfe || bytes[0] == 0)) {
      return StandardCharsets.UTF_16BE;
    }
    return bytes.length >= 2 && (bytes[0] == (byte) 0xff || bytes[1] == 0)
        ? StandardCharsets.UTF_16LE
        : StandardCharsets.UTF_8;
  }
}
