package io.quorate.command.credentials;

import io.quorate.command.TextInput;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/** Reads small text files in the encodings in which editors save them. */
public final class FileText {

  private static final int MAX_BYTES = 1 << 20;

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
   * Appends a line in the file's encoding, also if the file lacks a final line break or does not
   * exist. A pipe or a terminal is not read first, because that would block.
   */
  public static void appendLine(Path file, String line) throws IOException {
    TextInput input =
        TextInput.of(Files.isRegularFile(file) ? Files.readAllBytes(file) : new byte[0]);
    String before = input.text();
    String separator = before.isEmpty() || before.endsWith("\n") ? "" : "\n";
    Files.writeString(
        file,
        separator + line + "\n",
        input.charset(),
        StandardOpenOption.CREATE,
        StandardOpenOption.APPEND);
  }
}
