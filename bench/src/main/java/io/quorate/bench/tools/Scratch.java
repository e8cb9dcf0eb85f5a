package io.quorate.bench.tools;

import io.quorate.command.CommandException;
import io.quorate.loadgen.cluster.ScratchDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** A directory that is removed with its contents when this is closed. */
public record Scratch(Path directory) implements AutoCloseable {
  private static final String PREFIX = "quorate-bench-";

  /** Creates a scratch directory in the system's temporary directory. */
  public static Scratch create() throws CommandException {
    return below(Path.of(System.getProperty("java.io.tmpdir")));
  }

  /** Creates a scratch directory in {@code parent}. */
  public static Scratch below(Path parent) throws CommandException {
    try {
      return new Scratch(Files.createTempDirectory(parent.toAbsolutePath(), PREFIX));
    } catch (IOException failed) {
      throw CommandException.failed("cannot create a directory for temporary files: " + failed);
    }
  }

  /** Removes the directory, and reports what cannot be removed. */
  @Override
  public void close() {
    try {
      ScratchDirectory.delete(directory);
    } catch (CommandException failed) {
      System.err.println("left behind: " + directory);
    }
  }
}
