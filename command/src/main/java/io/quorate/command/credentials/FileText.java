package io.quorate.command.credentials;

import io.quorate.command.TextInput;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/** Reads small text files in the encodings in which editors save them. */
public final class FileText {

  /** Enough for an AUTH_FILE with 70,000 tokens. A node keeps the text, and rereads it often. */
  private static final int MAX_MIB = 8;

  private static final int MAX_BYTES = MAX_MIB << 20;

  private static final String TOO_LARGE =
      "more than " + MAX_MIB + " MiB, which is the limit; remove the entries that are not needed";

  private FileText() {}

  /**
   * The text without a byte order mark.
   *
   * @param variable the variable or flag that names the file, for error messages
   */
  public static String read(String variable, Path file) throws UnusableFileException {
    try {
      if (Files.size(file) > MAX_BYTES) {
        throw new UnusableFileException(variable + ": " + file + " has " + TOO_LARGE);
      }
      return TextInput.of(Files.readAllBytes(file)).text();
    } catch (TextInput.NotTextException binary) {
      throw new UnusableFileException(variable + ": " + file + " " + binary.getMessage());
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
   * What is legible of a file that {@link #read} may refuse: the text up to the size limit, or the
   * ASCII characters of UTF-16 without a byte order mark. Empty if the file is missing or
   * forbidden.
   *
   * @throws IOException for a failure that says nothing about the file, such as a lack of file
   *     descriptors
   */
  public static String readLegible(Path file) throws IOException {
    byte[] bytes;
    try (InputStream in = Files.newInputStream(file)) {
      bytes = in.readNBytes(MAX_BYTES);
    } catch (NoSuchFileException | AccessDeniedException hidden) {
      return "";
    }
    try {
      return TextInput.of(bytes).text();
    } catch (TextInput.NotTextException binary) {
      return new String(bytes, StandardCharsets.UTF_8).replace("\0", "");
    }
  }

  /**
   * Appends a line in the file's encoding, also if the file lacks a final line break or does not
   * exist. A pipe or a terminal is not read first, because that would block.
   *
   * @throws IOException also if {@link #read} would then refuse the file, which stays unchanged
   */
  public static void appendLine(Path file, String line) throws IOException {
    byte[] bytes = Files.isRegularFile(file) ? Files.readAllBytes(file) : new byte[0];
    TextInput input = TextInput.of(bytes);
    String before = input.text();
    String separator = before.isEmpty() || before.endsWith("\n") ? "" : "\n";
    byte[] added = (separator + line + "\n").getBytes(input.charset());
    if (bytes.length + added.length > MAX_BYTES) {
      throw new IOException("with another line, " + file + " would have " + TOO_LARGE);
    }
    Files.write(file, added, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
  }
}
