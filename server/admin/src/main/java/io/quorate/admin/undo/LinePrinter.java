package io.quorate.admin.undo;

import io.quorate.command.Terminal;
import java.io.IOException;

/** Prints a result as text or as JSON. */
interface LinePrinter {
  void print(String text, Terminal.Fields fields) throws IOException;
}
