package io.quorate.command;

import picocli.CommandLine.Option;

/** The option {@code --json} of every command that prints data. */
public final class JsonOption {
  @Option(names = "--json", description = "print one JSON object on each line")
  private boolean json;

  public boolean isSet() {
    return json;
  }
}
