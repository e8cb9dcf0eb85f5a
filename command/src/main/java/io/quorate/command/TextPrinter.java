package io.quorate.command;

import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/**
 * Prints text as UTF-8, with its {@link ControlCharacters} escaped. Bytes pass unchanged, so a
 * command writes its own control sequences as bytes.
 */
public final class TextPrinter extends PrintStream {
  public TextPrinter(OutputStream out) {
    super(out, /* autoFlush= */ true, StandardCharsets.UTF_8);
  }

  /** {@code println}, {@code printf} and {@code append} call this method. */
  @Override
  public void print(@Nullable String text) {
    super.print(ControlCharacters.escape(String.valueOf(text)));
  }

  @Override
  public void print(@Nullable Object value) {
    print(String.valueOf(value));
  }

  /** Writes once, so that the lines of processes that share a pipe do not mix. */
  @Override
  public void println(@Nullable String line) {
    super.print(ControlCharacters.escape(String.valueOf(line)) + System.lineSeparator());
  }
}
