package io.quorate.it.cli;

import io.quorate.command.process.Launcher;
import io.quorate.it.support.util.Command;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * A minimal checkout that contains the launcher. A fake {@code java} prints its arguments, and a
 * fake {@code mvnw} creates the jar once {@link #buildBlocker} no longer exists.
 */
final class Checkout {

  private static final String LAUNCHER =
      "quorate docs/learn/lab.md cli/src/main/archive command/src/main/resources server/src/main/resources";
  private static final long LIMIT_SECONDS = 60;

  private final Path root;
  private final Path java;

  /** Creates the checkout in a folder that does not exist yet. */
  Checkout(Path root, Path java) throws IOException {
    this.root = root;
    this.java = java;
    Files.createDirectories(root.resolve("server/node/src/main"));
    Files.writeString(root.resolve("pom.xml"), "");
    Files.writeString(root.resolve("server/pom.xml"), "");
    Files.writeString(root.resolve("server/node/pom.xml"), "");
    Command.output(
        new ProcessBuilder(
            "sh",
            "-c",
            "tar -cf - -C .. " + LAUNCHER + " | (cd \"$0\" && tar -xmf -)",
            root.toString()));

    script(
        root.resolve("mvnw"),
        "while [ -e held-back ]; do sleep 0.1; done",
        "mkdir -p server/target && echo made >>server/target/server.jar");
    Files.createDirectories(java.resolve("bin"));
    script(java.resolve("bin/java"), "printf '%s\\n' \"$@\"");
  }

  private static void script(Path file, String... lines) throws IOException {
    Files.writeString(file, "#!/bin/sh\n" + String.join("\n", lines) + "\n");
    if (!file.toFile().setExecutable(true, false)) {
      throw new IOException("cannot be made executable: " + file);
    }
  }

  Path root() {
    return root;
  }

  /** Where a build puts the jar. */
  Path target() {
    return root.resolve("server/target");
  }

  /** The jar. Each build appends one line to it. */
  Path jar() {
    return target().resolve("server.jar");
  }

  /** While this file exists, builds block. */
  Path buildBlocker() {
    return root.resolve("held-back");
  }

  /** Makes the checkout readable for all and writable for nobody but root. */
  void protect() throws IOException {
    try (Stream<Path> files = Files.walk(root)) {
      for (Path file : files.toList()) {
        String mode =
            Files.isDirectory(file) || Files.isExecutable(file) ? "r-xr-xr-x" : "r--r--r--";
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString(mode));
      }
    }
  }

  /** A running command. */
  record Running(Process process, Path printed) {

    /** The stdout and stderr of the command so far. */
    String outputSoFar() throws IOException {
      return Files.readString(printed);
    }

    /** Waits for the command to exit, and returns its status and output. */
    Result awaitExit() throws IOException, InterruptedException {
      boolean ended = process.waitFor(LIMIT_SECONDS, TimeUnit.SECONDS);
      Launcher.killTree(process);
      if (!ended) {
        throw new AssertionError("the command did not exit in time; its output:\n" + outputSoFar());
      }
      return new Result(process.exitValue(), outputSoFar());
    }
  }

  /** The exit status and output of a command. */
  record Result(int status, String printed) {}

  /**
   * Starts a command in a folder, with {@code variables} added to the environment of this process.
   */
  Running start(Path folder, Map<String, String> variables, List<String> command)
      throws IOException {
    Path printed = Files.createTempFile(java, "printed", ".log");
    ProcessBuilder builder =
        new ProcessBuilder(command)
            .directory(folder.toFile())
            .redirectErrorStream(true)
            .redirectOutput(printed.toFile());
    builder.environment().put("JAVA_HOME", java.toString());
    builder.environment().putAll(variables);
    Process process = Command.start(builder);
    return new Running(process, printed);
  }

  /** Like {@link #start}, and waits until the command exits. */
  Result run(Path folder, Map<String, String> variables, String... command)
      throws IOException, InterruptedException {
    return start(folder, variables, List.of(command)).awaitExit();
  }
}
