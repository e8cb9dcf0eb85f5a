package io.quorate.it.support.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.command.process.Launcher;
import io.quorate.it.support.util.Eventually;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Set;

/** Sends signals to a process, and waits for them to take effect. */
public final class ProcessSignals {

  private ProcessSignals() {}

  /** Sends a signal, such as {@code TERM}. */
  public static void send(String signal, Process to) {
    try {
      if (!Launcher.signal(signal, to.pid())) {
        throw new AssertionError("kill -" + signal + " of " + to + " failed");
      }
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
  }

  /**
   * Stops the process. Returns once none of its threads runs: some keep running for a while after
   * the signal.
   */
  public static void stop(String name, Process process) {
    send("STOP", process);
    Eventually.asserted(() -> assertThat(statesOfThreads(process)).as(name).containsOnly('T'));
  }

  /** The state of each thread on Linux, and of the process elsewhere. */
  private static Set<Character> statesOfThreads(Process process) throws IOException {
    Path threads = Path.of("/proc", Long.toString(process.pid()), "task");
    if (!Files.isDirectory(threads)) {
      String[] ps = {"ps", "-o", "state=", "-p", Long.toString(process.pid())};
      try (InputStream output = new ProcessBuilder(ps).start().getInputStream()) {
        return Set.of((char) output.read());
      }
    }
    Set<Character> states = new HashSet<>();
    try (DirectoryStream<Path> each = Files.newDirectoryStream(threads)) {
      for (Path thread : each) {
        String stat = Files.readString(thread.resolve("stat"));
        states.add(stat.charAt(stat.lastIndexOf(')') + 2));
      }
    }
    return states;
  }
}
