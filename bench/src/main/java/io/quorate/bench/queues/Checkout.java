package io.quorate.bench.queues;

import io.quorate.bench.builds.Build;
import io.quorate.command.CommandException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The nodes and the clients of one build.
 *
 * @param javaClient a jar
 * @param pythonClient the directory that contains the package
 */
public record Checkout(Path root, Build nodes, Path javaClient, Path pythonClient) {
  private static final Pattern CLIENT_JAR = Pattern.compile("client-[0-9.]+(-SNAPSHOT)?\\.jar");

  /** Fails unless the checkout has been built. */
  public static Checkout of(Path root, Path scratch) throws CommandException {
    Path server = existing(root, "server/target/server.jar");
    Path javaClient = newestClientJar(root);
    Path pythonClient = existing(root, "python/src");
    return new Checkout(root, Build.of(server, scratch), javaClient, pythonClient);
  }

  /** The jar's name has the version, so the jars of earlier versions may remain beside it. */
  private static Path newestClientJar(Path root) throws CommandException {
    Path directory = existing(root, "client/target");
    try (Stream<Path> files = Files.list(directory)) {
      return files
          .filter(file -> CLIENT_JAR.matcher(file.toFile().getName()).matches())
          .max(Comparator.comparingLong(file -> file.toFile().lastModified()))
          .orElseThrow(() -> missing(root, "client/target/client-<version>.jar"));
    } catch (IOException unreadable) {
      throw CommandException.badUsage("--queues: cannot read " + directory + ": " + unreadable);
    }
  }

  private static Path existing(Path root, String part) throws CommandException {
    Path path = root.resolve(part).toAbsolutePath();
    if (!Files.exists(path)) {
      throw missing(root, part);
    }
    return path;
  }

  private static CommandException missing(Path root, String part) {
    return CommandException.badUsage(
        "--queues: "
            + root
            + " has no "
            + part
            + ": use a checkout, and run ./mvnw -Dmaven.test.skip=true package in it");
  }
}
