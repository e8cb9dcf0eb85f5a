package io.quorate.loadgen.engine.cluster;

import io.quorate.command.CommandException;
import io.quorate.command.FileProblem;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.Objects;
import java.util.stream.Stream;

/** A new directory for the data of a local cluster. Closing deletes it. */
public record ScratchDirectory(Path path) implements AutoCloseable {

  /**
   * Creates the directory in {@code parent}, and that too if it is missing.
   *
   * @param flag names the parent in an error
   */
  public static ScratchDirectory in(Path parent, String flag, String prefix)
      throws CommandException {
    try {
      Files.createDirectories(parent);
      return new ScratchDirectory(Files.createTempDirectory(parent.toAbsolutePath(), prefix));
    } catch (IOException failed) {
      throw CommandException.flag(
          flag,
          parent.toString(),
          "a directory in which files can be created: " + FileProblem.describe(failed));
    }
  }

  /** Creates a temporary directory for the nodes' {@code content}, such as "output". */
  public static Path temporary(String prefix, String content) throws CommandException {
    try {
      return Files.createTempDirectory(prefix);
    } catch (IOException failed) {
      throw CommandException.failed(
          "cannot create a directory for the nodes' "
              + content
              + ": "
              + FileProblem.describe(failed));
    }
  }

  /** Deletes a directory recursively. */
  public static void delete(Path directory) throws CommandException {
    try (Stream<Path> files = Files.walk(directory)) {
      for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
        Files.delete(file);
      }
    } catch (IOException failed) {
      throw cannotDelete(directory, failed);
    } catch (UncheckedIOException failed) {
      throw cannotDelete(directory, Objects.requireNonNull(failed.getCause()));
    }
  }

  private static CommandException cannotDelete(Path directory, IOException failure) {
    return CommandException.failed(
        "cannot delete " + directory + ": " + FileProblem.describe(failure));
  }

  @Override
  public void close() throws CommandException {
    delete(path);
  }
}
