package io.quorate.loadgen;

import io.quorate.command.CommandRunner;

/** The entry point of loadgen.jar, which runs a sweep by default. */
public final class Main {
  private Main() {}

  public static void main(String[] arguments) {
    CommandRunner.runAndExit("java -jar loadgen.jar", "sweep", arguments);
  }
}
