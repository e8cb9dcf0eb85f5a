package io.quorate.loadgen;

import io.quorate.command.CommandException;
import io.quorate.loadgen.grader.compose.Folders;
import io.quorate.loadgen.grader.grade.Submission;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/** Gives each folder its name and its row in the class table, across runs. */
final class Roster {
  private Roster() {}

  /**
   * A folder keeps the name of an earlier run, or takes that of the folder that it corrects. It
   * takes no other folder's results.
   */
  static List<Submission> submissions(List<Path> folders, Path results)
      throws CommandException, IOException {
    List<Submission> known = new ArrayList<>(Submission.in(results));
    List<String> paths = ResultFolders.names(folders);
    List<String> owners = paths.stream().map(path -> path.split("/", 2)[0]).distinct().toList();
    List<Submission> stores = new ArrayList<>();
    for (Path folder : folders) {
      String name =
          folders.size() == 1
              ? Folders.name(folder)
              : (owners.size() == paths.size() ? owners : paths).get(stores.size());
      Submission store = place(submission(name, folder, results), known, folders, results);
      Path directory = store.results();
      if (folders.stream()
          .anyMatch(each -> directory.startsWith(each) || each.startsWith(directory))) {
        throw CommandException.flag(
            "--out", results.toString(), "a directory apart from the students' folders");
      }
      known.removeIf(other -> other.results().equals(directory));
      known.add(store);
      stores.add(store);
    }
    return stores;
  }

  private static Submission place(
      Submission store, List<Submission> known, List<Path> folders, Path results) {
    Path folder = store.folder();
    Optional<Submission> earlier =
        known.stream()
            .filter(other -> other.folder().equals(folder))
            .findFirst()
            .or(
                () ->
                    known.stream()
                        .filter(other -> corrects(store, other, folders))
                        .max(Comparator.comparing(Submission::folder)));
    if (earlier.isPresent()) {
      return new Submission(earlier.get().name(), folder, earlier.get().results());
    }
    boolean taken =
        known.stream()
            .anyMatch(
                other -> other.results().equals(store.results()) && Files.exists(other.folder()));
    return taken ? submission(folder.toString(), folder, results) : store;
  }

  private static boolean corrects(Submission store, Submission other, List<Path> folders) {
    if (folders.contains(other.folder())) {
      return false;
    }
    if (haveSameComposeFile(store, other)) {
      return true;
    }
    if (!ResultFolders.hasFailed(other.results())) {
      return false;
    }
    if (store.folder().startsWith(other.folder())) {
      return folders.stream().filter(each -> each.startsWith(other.folder())).count() == 1;
    }
    Path owner = namesake(other);
    if (store.folder().startsWith(owner)
        && folders.stream().filter(each -> each.startsWith(owner)).count() == 1) {
      return true;
    }
    boolean near =
        other.folder().startsWith(store.folder())
            || Objects.equals(store.folder().getParent(), other.folder().getParent());
    return near && store.name().equals(other.name());
  }

  /** The folder that a store is named after, such as ann for ann/web, or else its own. */
  private static Path namesake(Submission store) {
    for (Path each = store.folder(); each != null; each = each.getParent()) {
      if (String.valueOf(each.getFileName()).equals(store.name())) {
        return each;
      }
    }
    return store.folder();
  }

  private static boolean haveSameComposeFile(Submission one, Submission other) {
    try {
      return (one.folder().startsWith(other.folder()) || other.folder().startsWith(one.folder()))
          && one.composeDirectory().equals(other.composeDirectory());
    } catch (CommandException | IOException | UncheckedIOException noSingleFile) {
      return false;
    }
  }

  /** Deletes the rows without verdicts whose folders turn out to hold several of these stores. */
  static void dropSuperseded(List<Submission> stores, Path results)
      throws CommandException, IOException {
    for (Submission other : Submission.in(results)) {
      if (ResultFolders.hasFailed(other.results())
          && stores.stream()
              .noneMatch(
                  store ->
                      store.results().equals(other.results())
                          || store.folder().startsWith(other.results()))
          && stores.stream().anyMatch(store -> store.folder().startsWith(other.folder()))) {
        other.deleteResults();
      }
    }
  }

  private static Submission submission(String name, Path folder, Path results) {
    // Compose cannot take every character in a path, and the table's files have a dot.
    String safe = name.replaceAll("[^\\p{L}\\p{N} _-]", "_");
    String directory = safe.equals(name) ? name : safe + "-" + Integer.toHexString(name.hashCode());
    return new Submission(name.replaceAll("\\p{Cc}", "?"), folder, results.resolve(directory));
  }
}
