package io.quorate.cli.job;

import java.io.File;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.util.List;
import java.util.stream.Stream;

/** Runs system utilities, any of which may be missing, for system calls that Java lacks. */
final class Programs {
  private Programs() {}

  /** Returns the wrapper, such as {@code setsid}, or nothing if it cannot run a command here. */
  static List<String> wrapper(String... wrapper) throws InterruptedException {
    return run(Stream.of(wrapper), Stream.of("true")) ? List.of(wrapper) : List.of();
  }

  /** Runs a command without output, and returns whether it succeeded. */
  static boolean run(Stream<String> command, Stream<String> arguments) throws InterruptedException {
    ProcessBuilder builder = new ProcessBuilder(Stream.concat(command, arguments).toList());
    try {
      return builder.redirectErrorStream(true).redirectOutput(Redirect.DISCARD).start().waitFor()
          == 0;
    } catch (IOException missing) {
      return false;
    }
  }

  /** Whether {@code execvp} would find an executable file. */
  static boolean exists(String program) {
    String[] path = System.getenv().getOrDefault("PATH", "/bin:/usr/bin").split(":", -1);
    return Stream.of(path)
        .map(folder -> new File(folder.isEmpty() || program.contains("/") ? null : folder, program))
        .anyMatch(file -> file.isFile() && file.canExecute());
  }
}
