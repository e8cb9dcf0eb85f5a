package io.quorate.admin.undo;

import io.quorate.admin.backup.cluster.Selection;
import io.quorate.command.ShellWords;
import io.quorate.core.data.Revision;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import picocli.CommandLine.ParseResult;

/**
 * The reverts and imports that a command prints, with the options that the user has given that
 * command.
 */
record OfferedCommands(String program, Selection keys, ParseResult given) {

  private static final Set<String> NEVER_REPEATED =
      Set.of(
          "--at",
          "--unchanged-since",
          "--undo",
          "--yes",
          "--json",
          "--prefix",
          "--summary",
          "--all-writes",
          "--exact",
          "--all-keys",
          "--prune",
          "--replace-prefix",
          "--format",
          "--etcd-leases",
          "--skip-invalid-keys",
          "--dry-run");

  /** Shows what going back to this revision would change. */
  private String preview(Revision at) {
    return revert(Set.of(), "--at", at.toString());
  }

  /**
   * The way back to the revision before some deletes or overwrites, with what it needs.
   *
   * @param purpose such as "to go back"
   * @param replaced the states of the written keys at that revision
   */
  String wayBack(String purpose, Revision at, Set<Replaced> replaced) {
    String revision = at.toString();
    if (replaced.contains(Replaced.UNKNOWN)) {
      return replaced.contains(Replaced.PERMANENT)
          ? "some keys need --from with a backup; " + purpose + ": " + preview(at)
          : "the earlier state needs a backup; "
              + purpose
              + ": "
              + revert(Set.of("--from"), "--at", revision, "--from", "BACKUP");
    }
    if (replaced.contains(Replaced.PERMANENT)) {
      return purpose + ": " + preview(at);
    }
    if (replaced.contains(Replaced.EXPIRING)) {
      return "unless these are locks or leases, "
          + purpose
          + ": "
          + revert(Set.of(), "--at", revision, "--expiring");
    }
    return replaced.contains(Replaced.ABSENT)
        ? purpose + ": " + preview(at)
        : "revert brings back no value that has expired, or had a lease or a grace period";
  }

  /** Applies a preview that has seen the writes through this revision. */
  String apply(Revision at, Revision seen) {
    return revert(Set.of(), "--at", at.toString(), "--unchanged-since", seen.toString(), "--yes");
  }

  /** The same for {@code import --prune} of this file. */
  String applyImport(String file, Revision seen) {
    List<String> options =
        ShellWords.optionsExcept(
            given, Set.of("--unchanged-since", "--yes", "--json", "--dry-run"));
    options.addAll(List.of("--unchanged-since", seen.toString(), "--yes"));
    return ShellWords.command(program, "import", file, options);
  }

  String undo(Path file) {
    return revert(
        Set.of("--from", "--only-missing", "--expiring"), "--undo", file.toString(), "--yes");
  }

  /**
   * Also names the revisions around the revert, which serve once the file has gone with its
   * container. They do not suffice if a key may have a time to live.
   */
  String undo(Path file, WriteReporter.Span batch) {
    if (given.hasMatchedOption("--expiring")
        || (given.hasMatchedOption("--undo") && !given.hasMatchedOption("--at"))) {
      return undo(file);
    }
    return revert(
        Set.of("--only-missing"),
        "--undo",
        file.toString(),
        "--at",
        batch.before().toString(),
        "--unchanged-since",
        batch.last().toString(),
        "--yes");
  }

  private String revert(Set<String> without, String... added) {
    Set<String> omitted = new HashSet<>(NEVER_REPEATED);
    omitted.addAll(without);
    List<String> options = ShellWords.optionsExcept(given, omitted);
    String prefix = keys.prefix().toString();
    if (keys.exact()) {
      options.add("--exact");
    } else if (prefix.isEmpty()) {
      options.add("--all-keys");
    }
    options.addAll(List.of(added));
    return ShellWords.command(program, "revert", prefix, options);
  }
}
