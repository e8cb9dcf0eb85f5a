package io.quorate.bench;

import io.quorate.command.CommandRunner;

/** The entry point of bench.jar, which runs the benchmark by default. */
public final class Main {
  private Main() {}

  public static void main(String[] arguments) {
    CommandRunner.runAndExit("java -jar bench.jar", "bench", arguments);
  }
}
