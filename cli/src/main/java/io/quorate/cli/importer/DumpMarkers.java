package io.quorate.cli.importer;

import io.quorate.command.CommandException;
import java.io.IOException;
import java.io.Reader;

/**
 * The first and the last line of an export, which show whether it was cut off. This reader counts
 * them in the text that passes through it.
 *
 * <p>The markers are whitespace, so that jq and other JSON parsers see only keys. They are lines of
 * their own, so that a filter drops both or neither: a mark on a key's line could not tell a cut
 * from a filter that selects the first keys. They hold no count or checksum, so that a filter may
 * remove keys. Only their numbers are compared, because files may be joined or sorted.
 */
public final class DumpMarkers extends Reader {
  public static final String BEGIN = " \t \t \t \t";
  public static final String END = "\t \t \t \t ";

  private final Reader text;

  /** The start of the current line: at most one character more than a marker has. */
  private final StringBuilder line = new StringBuilder();

  private long unfinished;

  DumpMarkers(Reader text) {
    this.text = text;
  }

  @Override
  public int read(char[] buffer, int offset, int length) throws IOException {
    int read = text.read(buffer, offset, length);
    for (int i = offset; i < offset + read; i++) {
      if (buffer[i] == '\n' || buffer[i] == '\r') {
        endLine();
      } else if (line.length() <= BEGIN.length()) {
        line.append(buffer[i]);
      }
    }
    return read;
  }

  private void endLine() {
    if (BEGIN.contentEquals(line)) {
      unfinished++;
    } else if (END.contentEquals(line)) {
      unfinished--;
    }
    line.setLength(0);
  }

  /** Call this once the text has been read to its end. */
  void requireComplete() throws CommandException {
    endLine();
    if (unfinished > 0) {
      throw CommandException.badUsage(
          "the export is cut off, because it lacks the blank line that ends it; export or copy it"
              + " again, or pipe it through grep '^{' to import only this part");
    }
  }

  @Override
  public void close() throws IOException {
    text.close();
  }
}
