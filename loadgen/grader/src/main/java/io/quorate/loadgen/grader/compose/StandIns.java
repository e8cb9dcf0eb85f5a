package io.quorate.loadgen.grader.compose;

import io.quorate.command.CommandException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Replaces files of variables that a student has not handed in, usually because Git ignores them.
 * The example beside such a file takes its place. Without one, the file counts as empty.
 */
final class StandIns {
  private static final List<String> SUFFIXES = List.of(".example", ".sample", ".template", ".dist");

  private final boolean enabled;
  private final SourceCheck check;
  private final Set<String> notes = new LinkedHashSet<>();

  StandIns(boolean enabled, SourceCheck check) {
    this.enabled = enabled;
    this.check = check;
  }

  static StandIns none() {
    return new StandIns(false, SourceCheck.NONE);
  }

  /** The file to read in place of one that Compose requires; empty if it is to be left out. */
  Optional<Path> forRequired(Path file) throws CommandException, IOException {
    Path found = forOptional(file);
    if (found.equals(file) && isMissing(file)) {
      notes.add(file.getFileName() + " is missing, and was taken as empty");
      return Optional.empty();
    }
    return Optional.of(found);
  }

  /** The file's example if only that exists, or else the file. */
  Path forOptional(Path file) throws CommandException, IOException {
    if (!isMissing(file)) {
      return file;
    }
    for (String suffix : SUFFIXES) {
      Path example = file.resolveSibling(file.getFileName() + suffix);
      if (Files.isRegularFile(example)) {
        check.checkPath(example);
        notes.add(file.getFileName() + " is missing, so " + example.getFileName() + " was used");
        return example;
      }
    }
    return file;
  }

  private boolean isMissing(Path file) {
    return enabled && !Files.exists(file, LinkOption.NOFOLLOW_LINKS);
  }

  /** What was replaced, each as a clause. */
  List<String> notes() {
    return List.copyOf(notes);
  }
}
