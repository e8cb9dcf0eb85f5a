package io.quorate.command;

import java.io.IOException;
import picocli.CommandLine.Option;

/** The option {@code --json} of every command that prints data. */
public final class JsonOption {
  @Option(names = "--json", description = "print one JSON object on each line")
  private boolean json;

  /** Prints a result as text or as JSON. */
  public void print(Terminal terminal, String text, Terminal.Fields fields) throws IOException {
    if (json) {
      terminal.printJson(fields);
    } else {
      terminal.println(text);
    }
  }

  public boolean isSet() {
    return json;
  }
}
