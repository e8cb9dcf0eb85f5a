package io.quorate.admin.diff;

import io.quorate.admin.backup.past.Moment;
import io.quorate.admin.backup.past.MomentParser;
import io.quorate.client.http.NodeUrl;
import io.quorate.command.ClusterOptions;
import io.quorate.command.CommandException;
import io.quorate.log.snapshot.SnapshotFile;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Where one side of a comparison comes from. */
sealed interface Source {
  /** A running cluster. */
  record Nodes(List<NodeUrl> urls) implements Source {}

  /** A file that {@code import} reads, or {@code -} for standard input. */
  record Dump(String file) implements Source {}

  /** A backup file, or the folder of a continuous backup. */
  record Backup(Path path, Moment moment) implements Source {}

  /**
   * Recognizes an argument by its form, and a file by its first bytes.
   *
   * @param label names the argument in an error
   * @param at the moment of a backup; null for its end
   */
  static Source of(String label, String argument, @Nullable String at) throws CommandException {
    if (argument.contains("://")) {
      return new Nodes(ClusterOptions.parseUrls(label, argument));
    }
    if (argument.equals("-")) {
      return new Dump(argument);
    }
    Path path = Path.of(argument);
    if (argument.isEmpty() || Files.notExists(path)) {
      throw CommandException.flag(
          label, argument, "a URL such as http://127.0.0.1:8080, or a file or folder that exists");
    }
    return isBackup(path) ? new Backup(path, MomentParser.parse(at)) : new Dump(argument);
  }

  /** A pipe counts as a dump, because a look at its first bytes would consume them. */
  private static boolean isBackup(Path path) {
    if (!Files.isRegularFile(path)) {
      return Files.isDirectory(path);
    }
    try (InputStream start = Files.newInputStream(path)) {
      return SnapshotFile.isSnapshot(start);
    } catch (IOException unreadable) {
      return false; // the reader of dumps reports the cause
    }
  }
}
