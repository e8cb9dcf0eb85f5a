package io.quorate.loadgen;

import io.quorate.charts.Audit;
import io.quorate.charts.report.FailureReport;
import io.quorate.charts.report.VerdictTable;
import io.quorate.command.CommandException;
import io.quorate.loadgen.grader.external.SettingsFile;
import io.quorate.loadgen.grader.grade.Submission;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.ToIntFunction;
import java.util.stream.StreamSupport;

/** Reads the results of a class, and names each by its folder. */
final class ResultFolders {
  private ResultFolders() {}

  /** A folder without results gets a row too: a store that fails its trial leaves one. */
  static VerdictTable table(List<Path> given) throws CommandException {
    List<Path> folders = given.stream().map(ResultFolders::folder).toList();
    List<String> names = names(folders);
    List<VerdictTable.Row> rows = new ArrayList<>();
    for (int at = 0; at < given.size(); at++) {
      try {
        rows.add(row(names.get(at), given.get(at)));
      } catch (CommandException unusable) {
        if (!Files.exists(given.get(at)) || given.size() == 1) {
          throw unusable;
        }
        rows.add(new VerdictTable.Row(names.get(at), folders.get(at), null, unusable.line()));
      }
    }
    if (rows.stream().allMatch(row -> row.audit() == null && !hasFailed(row.directory()))) {
      throw CommandException.badUsage(
          given.get(0)
              + ": no verdicts here"
              + (given.size() > 1 ? ", or in the other folders" : "")
              + "; name results of sweep --target, or exactly two sweeps to compare their figures");
    }
    return new VerdictTable(rows);
  }

  /** The rows of the stores that {@code grade} has finished, sorted by their directories. */
  static Map<Path, VerdictTable.Row> graded(Path directory) throws IOException {
    Map<Path, VerdictTable.Row> rows = new TreeMap<>();
    for (Submission store : Submission.in(directory)) {
      try {
        rows.put(store.results(), row(store.name(), store.results()));
      } catch (CommandException noRow) {
        // A killed run has left neither verdicts nor a reason.
      }
    }
    return rows;
  }

  static VerdictTable.Row row(String name, Path results) throws CommandException {
    if (hasFailed(results)) {
      String reason = SettingsFile.text(name, results.resolve(FailureReport.REASON), "text");
      return new VerdictTable.Row(name, results, null, reason.lines().findFirst().orElse(""));
    }
    Audit audit = CompareCommand.read(results).audit();
    String note = audit == null ? "a sweep without --target" : String.join(" ", audit.notes());
    return new VerdictTable.Row(name, folder(results), audit, note);
  }

  static boolean hasFailed(Path results) {
    return Files.exists(results.resolve(FailureReport.REASON));
  }

  private static Path folder(Path given) {
    Path path = given.toAbsolutePath().normalize();
    return Files.isDirectory(path) ? path : Objects.requireNonNullElse(path.getParent(), path);
  }

  /**
   * Drops the steps that all paths share at either end: a/ann/out and a/bob/out are ann and bob.
   */
  static List<String> names(List<Path> folders) {
    List<List<String>> paths =
        folders.stream()
            .<List<String>>map(
                folder ->
                    new ArrayList<>(
                        StreamSupport.stream(folder.spliterator(), false)
                            .map(Path::toString)
                            .toList()))
            .toList();
    dropShared(paths, steps -> 0);
    dropShared(paths, steps -> steps.size() - 1);
    return paths.stream().map(steps -> String.join("/", steps)).toList();
  }

  private static void dropShared(List<List<String>> paths, ToIntFunction<List<String>> end) {
    while (paths.stream().allMatch(steps -> steps.size() > 1)
        && paths.stream().map(steps -> steps.get(end.applyAsInt(steps))).distinct().count() == 1) {
      paths.forEach(steps -> steps.remove(end.applyAsInt(steps)));
    }
  }
}
