package io.quorate.admin.undo;

import io.quorate.command.CommandException;
import io.quorate.core.data.Revision;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options that {@code revert} and {@code import --prune} share. */
public final class PlanOptions {
  @Option(names = "--yes", description = "write the changes")
  private boolean yes;

  @Option(names = "--all-keys", description = "allow an empty PREFIX, which means all keys")
  private boolean allKeys;

  @Option(
      names = "--expiring",
      description =
          "also create, overwrite and delete keys with a time to live. Only for a prefix without"
              + " locks and leases")
  private boolean expiring;

  @Option(
      names = "--unchanged-since",
      paramLabel = "REVISION",
      description = "a key that was written after this revision is a conflict; a preview prints it")
  private @Nullable String unchangedSince;

  public boolean isAnySet() {
    return yes || allKeys || expiring || unchangedSince != null;
  }

  /** False for a preview. */
  public boolean isApplied() {
    return yes;
  }

  public boolean allowsAllKeys() {
    return allKeys;
  }

  boolean includesExpiring() {
    return expiring;
  }

  /** The last revision that the user's preview has seen; null without a preview. */
  @Nullable Revision previewRevision() throws CommandException {
    String text = unchangedSince;
    return text == null
        ? null
        : Revision.parse(text)
            .orElseThrow(
                () ->
                    CommandException.flag("--unchanged-since", text, "a revision such as 3.1207"));
  }
}
