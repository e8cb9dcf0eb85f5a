package io.quorate.loadgen.grader.grade;

import io.quorate.command.CommandException;
import io.quorate.loadgen.grader.compose.ComposeProject;
import io.quorate.loadgen.grader.compose.StoreSigns;
import io.quorate.loadgen.grader.compose.TargetDraft;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds the store among the Compose files in a student's folder. Runs nothing. */
record ComposeSearch(Path folder) {
  private static final int MAX_DEPTH = 3;

  /** Folders of installed libraries, which may ship Compose files of their own. */
  private static final List<String> LIBRARIES =
      List.of("node_modules", "bower_components", "vendor", "venv", "site-packages");

  /** Such as docker-compose.cluster.yml. An override is only read with its main file. */
  private static final String FILE_NAME = "(?i)(?!\\.|.*override).*compose.*\\.ya?ml";

  /**
   * The directory in which Compose finds the store by itself, or else a file that it must be given.
   * Empty if there is neither.
   */
  Optional<Path> find() throws CommandException {
    List<Path> directories = new ArrayList<>();
    addDirectories(folder, 0, directories);
    StoreSigns signs = new StoreSigns(new Privileges(folder));
    List<Path> stores =
        directories.stream().filter(each -> signs.mayBeStore(each, ownTarget(each))).toList();
    if (!stores.isEmpty()) {
      return outermost(stores, "several folders have a Compose file with a leader and followers");
    }
    List<Path> others =
        directories.stream()
            .flatMap(
                directory ->
                    otherFiles(directory)
                        .filter(file -> signs.isCompleteStore(file, ownTarget(directory))))
            .toList();
    if (others.size() > 1) {
      throw CommandException.badUsage(
          "several Compose files have a leader and followers; set COMPOSE_FILE in .env to one of "
              + relative(others));
    }
    if (others.size() == 1) {
      return Optional.of(others.get(0));
    }
    List<Path> usual =
        directories.stream().filter(each -> ComposeProject.mainFile(each).isPresent()).toList();
    return outermost(
        usual, "several folders have a Compose file, and none shows a leader and followers");
  }

  /** A Compose file below the store's own is usually that of its tests. */
  private Optional<Path> outermost(List<Path> directories, String problem) throws CommandException {
    if (!directories.stream().allMatch(each -> each.startsWith(directories.get(0)))) {
      throw CommandException.badUsage(problem + "; name one of " + relative(directories));
    }
    return directories.stream().findFirst();
  }

  private List<Path> relative(List<Path> paths) {
    return paths.stream().map(folder::relativize).toList();
  }

  /** Adds a directory before those below it. Skips links, hidden folders and libraries. */
  private static void addDirectories(Path directory, int depth, List<Path> into) {
    into.add(directory);
    if (depth < MAX_DEPTH) {
      children(directory)
          .filter(child -> Files.isDirectory(child, LinkOption.NOFOLLOW_LINKS))
          .filter(child -> !isHiddenOrLibrary(child))
          .forEach(child -> addDirectories(child, depth + 1, into));
    }
  }

  private static boolean isHiddenOrLibrary(Path directory) {
    String name = String.valueOf(directory.getFileName());
    // A student may have made the store's own folder a virtual environment.
    boolean isVirtualEnvironment =
        Files.exists(directory.resolve("pyvenv.cfg"))
            && ComposeProject.mainFile(directory).isEmpty();
    return name.startsWith(".") || LIBRARIES.contains(name) || isVirtualEnvironment;
  }

  private static Stream<Path> otherFiles(Path directory) {
    Optional<Path> main = ComposeProject.mainFile(directory);
    return children(directory)
        .filter(file -> String.valueOf(file.getFileName()).matches(FILE_NAME))
        .filter(file -> Files.isRegularFile(file) && !main.equals(Optional.of(file)));
  }

  /** Sorted. Unlike a File, a Path keeps a name that the locale's character set cannot decode. */
  static Stream<Path> children(Path directory) {
    try (Stream<Path> entries = Files.list(directory)) {
      return entries.sorted().toList().stream();
    } catch (IOException unreadable) {
      return Stream.empty();
    }
  }

  /** The student's corrections for the Compose file in this directory. */
  @Nullable Path ownTarget(Path directory) {
    return Stream.of(folder, directory)
        .map(each -> each.resolve(TargetDraft.TARGET))
        .filter(file -> Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS))
        .findFirst()
        .orElse(null);
  }
}
