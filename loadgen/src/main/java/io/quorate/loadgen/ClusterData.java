package io.quorate.loadgen;

import io.quorate.command.CommandException;
import io.quorate.loadgen.engine.cluster.LocalCluster;
import io.quorate.loadgen.engine.cluster.NodeProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.OptionalInt;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Chooses the folder in which the nodes of {@code quorate cluster} keep their data. */
final class ClusterData {
  private static final String FLAG = "--data-dir";
  private static final String VARIABLE = "DATA_DIR";

  /** With how many followers the cluster in a folder last started, as a decimal number. */
  private static final String FOLLOWERS_FILE = "followers";

  private static final Pattern NODE_FOLDER = Pattern.compile("node-(\\d{1,2})");

  private ClusterData() {}

  /**
   * The absolute path of the folder; null for memory.
   *
   * @param flag the value of {@code --data-dir}, which takes precedence over the variable
   * @param workingDirectory contains the default folder
   */
  static @Nullable Path directory(
      @Nullable String flag,
      Map<String, String> variables,
      Path workingDirectory,
      int leaderPort,
      int followers)
      throws CommandException {
    String given = flag != null ? flag : variables.getOrDefault(VARIABLE, "").strip();
    if (given.equalsIgnoreCase(NodeProcess.IN_MEMORY)) {
      return null;
    }
    if (leaderPort == LocalCluster.ANY_PORT) {
      throw CommandException.badUsage(
          "--port 0 needs --data-dir none, because nodes with data must restart on the same ports");
    }
    if (given.isEmpty()) {
      Path data = workingDirectory.resolve(Path.of("quorate-data", "cluster-" + leaderPort));
      requireSameFollowers(data, followers);
      return data;
    }
    String source = flag != null ? FLAG : VARIABLE;
    Path data = workingDirectory.resolve(given);
    if (given.matches("[~\"'].*") && !Files.exists(data)) {
      throw CommandException.flag(
          source, given, "a path without quotes or a leading ~, which only a shell removes");
    }
    if (Files.exists(data) && !Files.isDirectory(data)) {
      throw CommandException.flag(source, given, "a directory, which is created if missing");
    }
    requireSameFollowers(data, followers);
    return data;
  }

  /**
   * Nodes keep their stored members, so a cluster of another size would never become ready, or
   * would ignore some nodes. The nodes' folders show the size, also after a restore. The file
   * covers a last node whose folder was deleted in order to rebuild it.
   */
  private static void requireSameFollowers(Path data, int followers) throws CommandException {
    Path file = data.resolve(FOLLOWERS_FILE);
    try {
      createIfMissing(data);
      int lastNode = lastNode(data).orElse(followers);
      String recorded = Files.exists(file) ? Files.readString(file).strip() : "";
      int stored = recorded.matches("\\d{1,2}") ? Integer.parseInt(recorded) : lastNode;
      if (followers != lastNode && followers != stored) {
        throw CommandException.badUsage(
            data
                + " has the data of a cluster with --followers "
                + stored
                + "; give that flag, delete the folder, or give another --data-dir, such as none for memory");
      }
      Files.writeString(file, Integer.toString(followers));
    } catch (IOException unusable) {
      throw CommandException.failed(
          "cannot write to " + data + "; give --data-dir another folder, or none for memory");
    }
  }

  /** A new folder keeps itself out of Git, like those that a node creates. */
  private static void createIfMissing(Path data) throws IOException {
    if (!Files.isDirectory(data)) {
      Files.createDirectories(data);
      Files.writeString(data.resolve(".gitignore"), "*\n");
    }
  }

  /** The highest number of a node that has a folder. */
  private static OptionalInt lastNode(Path data) throws IOException {
    try (Stream<Path> entries = Files.list(data)) {
      return entries
          .map(entry -> NODE_FOLDER.matcher(entry.getFileName().toString()))
          .filter(Matcher::matches)
          .mapToInt(name -> Integer.parseInt(name.group(1)))
          .max();
    }
  }
}
