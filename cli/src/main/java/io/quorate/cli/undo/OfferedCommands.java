package io.quorate.cli.undo;

import io.quorate.core.data.Revision;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import picocli.CommandLine.ParseResult;

/** The commands that a revert prints, with the options that the user has given it. */
record OfferedCommands(String program, String prefix, ParseResult given) {

  private static final Set<String> PER_RUN =
      Set.of("--at", "--unchanged-since", "--undo", "--yes", "--json");

  /** Applies a preview that has seen the writes through this revision. */
  String apply(Revision at, Revision seen) {
    return revert(Set.of(), "--at", at.toString(), "--unchanged-since", seen.toString());
  }

  /** Undoes one batch. The keys that differ across a batch are exactly its own. */
  String undo(Revision before, Revision last) {
    return revert(
        Set.of("--only-missing"), "--at", before.toString(), "--unchanged-since", last.toString());
  }

  String undo(Path file) {
    return revert(Set.of("--from", "--only-missing", "--expiring"), "--undo", file.toString());
  }

  private String revert(Set<String> without, String... added) {
    Set<String> omitted = new HashSet<>(PER_RUN);
    omitted.addAll(without);
    List<String> options = ShellWords.optionsExcept(given, omitted);
    options.addAll(List.of(added));
    options.add("--yes");
    return ShellWords.command(program, "revert", prefix, options);
  }
}
