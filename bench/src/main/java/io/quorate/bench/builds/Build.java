package io.quorate.bench.builds;

import io.quorate.bench.tools.Bench;
import io.quorate.command.CommandException;
import io.quorate.loadgen.NodeCommand;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/**
 * One side of a comparison.
 *
 * @param jar contains the node
 * @param options an argument file of the {@code java} command
 */
public record Build(Path jar, Path options) {
  private static final String MAIN_CLASS = NodeCommand.NODE_MAIN.replace('.', '/') + ".class";
  private static final String OPTIONS = "io/quorate/node/java.options";

  /** A build with the options that its jar contains, which are copied into {@code scratch}. */
  public static Build of(Path jar, Path scratch) throws CommandException {
    try (ZipFile zip = new ZipFile(jar.toFile())) {
      ZipEntry options = zip.getEntry(OPTIONS);
      if (options == null || zip.getEntry(MAIN_CLASS) == null) {
        throw CommandException.badUsage(
            "--against: " + jar + " contains no node: name a server.jar or a quorate.jar");
      }
      try (InputStream content = zip.getInputStream(options)) {
        Path copy = Files.createTempFile(scratch, "java-", ".options");
        return new Build(jar, Files.write(copy, content.readAllBytes()));
      }
    } catch (IOException unreadable) {
      throw CommandException.badUsage(
          "--against: cannot read " + jar + " as a jar: name a server.jar or a quorate.jar");
    }
  }

  /** The same jar with the options in this file. */
  public Build withOptions(Path file) throws CommandException {
    if (!Files.isRegularFile(file) || !Files.isReadable(file)) {
      throw CommandException.badUsage(
          "--against-options: cannot read " + file + ": name a file with one JVM option per line");
    }
    return new Build(jar, file);
  }

  /** Starts a node without a class cache, because only one side would have one. */
  public List<String> command() {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(Bench.HEAP);
    command.add("@" + options.toAbsolutePath());
    command.addAll(List.of("-cp", jar.toAbsolutePath().toString(), NodeCommand.NODE_MAIN));
    return command;
  }
}
