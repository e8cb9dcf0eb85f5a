package io.quorate.checker.compose;

import io.quorate.command.process.Launcher;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Docker's Compose plugin, or the standalone program.
 *
 * @param words the command without its arguments
 */
record ComposeProgram(List<String> words, Map<String, String> environment) {
  static final List<String> PLUGIN = List.of("docker", "compose");
  private static final Duration LIMIT = Duration.ofSeconds(30);

  static Optional<ComposeProgram> installed(Map<String, String> environment) {
    return Stream.of(PLUGIN, List.of("docker-compose"))
        .map(words -> new ComposeProgram(words, environment))
        .filter(program -> program.isOnPath() && program.output(List.of("version")).isPresent())
        .findFirst();
  }

  private boolean isOnPath() {
    return Pattern.compile(File.pathSeparator)
        .splitAsStream(environment.getOrDefault("PATH", ""))
        .anyMatch(
            directory -> !directory.isEmpty() && new File(directory, words.get(0)).canExecute());
  }

  /** The files merged, with their variables substituted; empty if Compose rejects them. */
  Optional<String> config(List<Path> files) {
    List<String> arguments = new ArrayList<>();
    files.forEach(file -> arguments.addAll(List.of("-f", file.toAbsolutePath().toString())));
    arguments.add("config");
    return output(arguments);
  }

  private Optional<String> output(List<String> arguments) {
    try {
      Path output = Files.createTempFile("quorate-compose", ".yml");
      try {
        Process process =
            Launcher.builder(
                    Stream.concat(words.stream(), arguments.stream()).toList(), environment)
                .redirectOutput(output.toFile())
                .redirectError(ProcessBuilder.Redirect.DISCARD)
                .start();
        Launcher.awaitExitOrKill(process, LIMIT);
        return !process.isAlive() && process.exitValue() == 0
            ? Optional.of(new String(Files.readAllBytes(output), StandardCharsets.UTF_8))
            : Optional.empty();
      } finally {
        Files.delete(output);
      }
    } catch (IOException cannotRun) {
      return Optional.empty();
    }
  }
}
