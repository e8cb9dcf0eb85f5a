package io.quorate.cli;

import io.quorate.command.CommandRunner;

/** The entry point of quorate.jar. */
public final class Main {
  private Main() {}

  public static void main(String[] arguments) {
    CommandRunner.runAndExit("quorate", "help", arguments);
  }
}
