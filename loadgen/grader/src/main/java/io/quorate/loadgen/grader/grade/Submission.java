package io.quorate.loadgen.grader.grade;

import io.quorate.charts.file.SweepFile;
import io.quorate.command.CommandException;
import io.quorate.command.SavedFile;
import io.quorate.loadgen.engine.cluster.ScratchDirectory;
import io.quorate.loadgen.engine.sweep.report.SweepDirectory;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** A student's folder, and the directory of its results. Neither path has a symbolic link. */
public record Submission(String name, Path folder, Path results) {
  /** Marks the results as ours. Has the folder's fingerprint once the verdicts are final. */
  private static final String MARKER = ".graded";

  /** The file in the results whose first line is the store's name. The rest is its folder. */
  private static final String ORIGIN = ".origin";

  /**
   * Results of another edition are not reused. Those of the first name classmates, and only one
   * cause of a failure. Those of the second may pass a store that fails late in an outage. Those of
   * the third rest on the stop of one follower, and on no delete. Those of the fourth may pass a
   * store whose deletes fail, or that loses writes after an outage.
   */
  private static final int EDITION = 5;

  /** The stores that earlier runs have begun to grade into this directory. */
  public static List<Submission> in(Path directory) throws IOException {
    List<Submission> stores = new ArrayList<>();
    for (File child : Objects.requireNonNullElse(directory.toFile().listFiles(), new File[0])) {
      Path origin = child.toPath().resolve(ORIGIN);
      String[] lines = Files.exists(origin) ? Files.readString(origin).split("\n", 2) : null;
      if (lines != null && lines.length == 2) {
        stores.add(new Submission(lines[0], Path.of(lines[1]), child.toPath()));
      }
    }
    return stores;
  }

  /** The same in each run, so that a run replaces what a killed one has left. */
  public String project() {
    return "quorate-" + hash(results.toString()).substring(0, 8);
  }

  /**
   * The directory in which Compose finds the store by itself, or else the store's Compose file.
   * Empty if there is neither.
   */
  public Optional<Path> composeSource() throws CommandException {
    return new ComposeSearch(folder).find();
  }

  /** The directory of the store's Compose file. Without such a file, the folder. */
  public Path composeDirectory() throws CommandException, IOException {
    Path source = composeSource().orElse(folder);
    return Files.isRegularFile(source) ? Objects.requireNonNull(source.getParent()) : source;
  }

  public @Nullable Path ownTarget() throws CommandException, IOException {
    return new ComposeSearch(folder).ownTarget(composeDirectory());
  }

  /** Changes when a file of the folder does. */
  public String fingerprint() {
    return EDITION + " " + fingerprint(folder);
  }

  private static String fingerprint(Path file) {
    if (Files.isDirectory(file, LinkOption.NOFOLLOW_LINKS)) {
      return hash(
          ComposeSearch.children(file)
              .filter(child -> !child.endsWith(".git"))
              .map(Submission::fingerprint)
              .toList()
              .toString());
    }
    try {
      return hash(file + " " + Files.size(file) + " " + Files.getLastModifiedTime(file).toMillis());
    } catch (IOException brokenLink) {
      return hash(file.toString());
    }
  }

  private static String hash(String text) {
    return UUID.nameUUIDFromBytes(text.getBytes(StandardCharsets.UTF_8)).toString();
  }

  public boolean isDone(String fingerprint) throws IOException {
    return Files.exists(results.resolve(MARKER))
        && Files.exists(results.resolve(SweepFile.NAME))
        && Files.readString(results.resolve(MARKER)).equals(fingerprint);
  }

  public void markDone(String fingerprint) throws IOException {
    SavedFile.write(results.resolve(MARKER), fingerprint);
  }

  /** Empties the results of an earlier run, and refuses to touch any other files. */
  public void clearResults() throws CommandException, IOException {
    deleteResults();
    SweepDirectory.at(results).create();
    SavedFile.write(results.resolve(MARKER), "");
    SavedFile.write(results.resolve(ORIGIN), name + "\n" + folder);
  }

  public void deleteResults() throws CommandException {
    if (Files.exists(results.resolve(MARKER))) {
      ScratchDirectory.delete(results);
    }
  }
}
