package io.quorate.node;

import io.quorate.command.CommandRunner;

/** The entry point of server.jar, which runs a node by default. */
public final class Main {
  private Main() {}

  public static void main(String[] arguments) {
    CommandRunner.runAndExit("java -jar server.jar", "node", arguments);
  }
}
