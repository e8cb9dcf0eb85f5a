package io.quorate.it.undo;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.quorate.it.support.process.ProcessSignals;
import io.quorate.it.support.util.ClassCache;
import io.quorate.it.support.util.Command;
import io.quorate.it.support.util.Eventually;
import io.quorate.it.support.util.Jars;
import io.quorate.it.support.util.Unchecked;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** One run of {@code backup --follow}, with the heap that the manual names. */
final class BackupProcess {

  private final Process process;
  private final Path out;
  private final Path err;

  /**
   * @param log the path of the output files, without their extensions
   */
  BackupProcess(BackupFolder folder, Map<String, String> variables, List<String> flags, Path log) {
    out = Path.of(log + ".out");
    err = Path.of(log + ".err");
    List<String> command = new ArrayList<>(List.of(Jars.java(), "-Xmx128m"));
    command.addAll(ClassCache.options(Jars.SERVER));
    command.addAll(List.of("-jar", Jars.SERVER.toString(), "backup", "--json"));
    command.addAll(List.of("--follow", folder.path().toString()));
    command.addAll(flags);
    process =
        Command.start(
            Jars.builder(command, variables)
                .redirectOutput(out.toFile())
                .redirectError(err.toFile()));
  }

  /** The events of this kind that the command has printed so far. */
  List<JsonNode> events(String kind) {
    String printed = Unchecked.get(() -> Files.readString(out));
    return Commands.rows(printed.substring(0, printed.lastIndexOf('\n') + 1)).stream()
        .filter(event -> event.required("event").asText().equals(kind))
        .toList();
  }

  void awaitEvent(String kind) {
    Eventually.asserted(() -> assertThat(events(kind)).as("events '%s'", kind).isNotEmpty());
  }

  String warnings() {
    return Unchecked.get(() -> Files.readString(err));
  }

  String printed() {
    return Unchecked.get(() -> Files.readString(out)) + warnings();
  }

  boolean isRunning() {
    return process.isAlive();
  }

  /** Freezes the process, as a suspended machine does. */
  void pause() {
    ProcessSignals.stop("the backup", process);
  }

  void resume() {
    ProcessSignals.send("CONT", process);
  }

  /** Sends SIGKILL, and waits until the process has exited. */
  void kill() {
    process.destroyForcibly();
    awaitExit();
  }

  /** Stops the command with SIGTERM, as a service manager does. */
  void stop() {
    process.destroy();
    assertThat(awaitExit()).as("exit status after SIGTERM").isEqualTo(143);
  }

  int awaitExit() {
    Eventually.asserted(() -> assertThat(isRunning()).as("the backup runs").isFalse());
    return process.exitValue();
  }
}
