package io.quorate.cli.undo;

import io.quorate.backup.cluster.Cluster;
import io.quorate.backup.cluster.ClusterException;
import io.quorate.backup.cluster.Selection;
import io.quorate.backup.folder.DamagedFileException;
import io.quorate.backup.past.Moment;
import io.quorate.backup.past.MomentParser;
import io.quorate.backup.past.PastState;
import io.quorate.backup.past.Run;
import io.quorate.backup.past.Timeline;
import io.quorate.cli.WriteQuorumOptions;
import io.quorate.client.KeyValue;
import io.quorate.client.QuorateClient;
import io.quorate.client.QuorateException;
import io.quorate.command.Advice;
import io.quorate.command.CommandException;
import io.quorate.command.ExitStatus;
import io.quorate.command.Progress;
import io.quorate.command.Terminal;
import io.quorate.core.data.Key;
import io.quorate.core.data.Mutation;
import io.quorate.core.data.Revision;
import java.io.IOException;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

@Command(
    description = {
      "Puts keys back as they were at an earlier moment.",
      "Without --yes, only shows what would change. Leaves locks, leases and their keys alone."
          + " Exit status with --yes: 4 if a key has changed meanwhile, 3 if a key's earlier state"
          + " is unknown, 5 if the revert has stopped midway and can be run again."
    })
final class RevertCommand extends PastCommand {
  /** The options that a printed command sets anew. */
  private static final Set<String> PER_RUN = Set.of("--at", "--unchanged-since", "--yes", "--json");

  @Parameters(paramLabel = "PREFIX", description = "what the keys begin with")
  private String prefix = "";

  @Option(
      names = "--at",
      paramLabel = "MOMENT",
      description = MomentParser.FORMS + " (default with a backup file: the file's moment)")
  private @Nullable String at;

  @Option(names = "--yes", description = "write the changes")
  private boolean yes;

  @Option(names = "--exact", description = "revert only the key PREFIX itself")
  private boolean exact;

  @Option(names = "--only-missing", description = "only bring back keys that are absent now")
  private boolean onlyMissing;

  @Option(names = "--all-keys", description = "allow an empty PREFIX, which means all keys")
  private boolean allKeys;

  @Option(
      names = "--expiring",
      description =
          "also bring back values whose time to live has not passed. Only for a prefix without"
              + " locks and leases")
  private boolean expiring;

  @Option(
      names = "--unchanged-since",
      paramLabel = "REVISION",
      description = "a key that was written after this revision is a conflict; a preview prints it")
  private @Nullable String unchangedSince;

  @Mixin private WriteQuorumOptions quorum = new WriteQuorumOptions();
  @Spec private CommandSpec spec = CommandSpec.create();

  /** Writes are applied before their lines are printed. */
  @Override
  public int statusWithoutOutput(boolean brokenPipe) {
    return yes ? ExitStatus.UNKNOWN_OUTCOME : super.statusWithoutOutput(brokenPipe);
  }

  @Override
  protected int run(QuorateClient client, Terminal terminal)
      throws CommandException, IOException, InterruptedException {
    Selection keys = selection();
    Revision previewed = previewRevision();
    Timeline backup = openBackup(terminal);
    Moment moment = moment(backup);
    try (Cluster nodes = connect(terminal);
        Progress progress = Progress.on(terminal, "processed")) {
      Timeline timeline = backup.continuedBy(nodes, keys);
      PastState past = PastState.loadKnown(timeline, moment, keys, progress);
      note(terminal, "reverting to " + past.description());
      Run now = timeline.lastRun();
      // A later revert can undo this one only if it knows the present values, and may remove the
      // new ones.
      boolean needsUndoFile = expiring || (now.firstComplete() == null && !now.equals(past.run()));
      var report = new RevertReport((text, fields) -> print(terminal, text, fields), progress);
      var planner =
          new Planner(
              past,
              past.isComplete() ? Set.of() : writtenAfter(past.revision(), now, keys, progress),
              previewed == null
                  ? Planner.Preview.NONE
                  : new Planner.Preview(
                      previewed.version(), writtenAfter(previewed, now, keys, progress)),
              flags(yes && needsUndoFile),
              report::add);
      List<Change> changes = planner.plan(present(client, past, progress));
      if (yes) {
        UndoFile undo =
            needsUndoFile && !changes.isEmpty()
                ? UndoFile.create(terminal.temporaryDirectory())
                : null;
        return apply(
            changes, new Applied(report, undo, progress, changes.size()), past, client, terminal);
      }
      for (Change change : changes) {
        report.add(change);
      }
      String command =
          changes.isEmpty() ? "" : revert(terminal, past.revision(), now.end(), Set.of());
      finish(report, past, command, terminal);
      return ExitStatus.OK;
    } catch (ClusterException failed) {
      throw failed.toCommandException();
    } catch (DamagedFileException damaged) {
      throw CommandException.failed(damaged.line());
    }
  }

  private Selection selection() throws CommandException {
    if (prefix.isEmpty() && (exact || !allKeys)) {
      throw CommandException.badUsage(
          "PREFIX is empty; name the keys, or give --all-keys to revert the whole store");
    }
    return new Selection(Key.of(prefix), exact);
  }

  private @Nullable Revision previewRevision() throws CommandException {
    String text = unchangedSince;
    return text == null
        ? null
        : Revision.parse(text)
            .orElseThrow(
                () ->
                    CommandException.flag("--unchanged-since", text, "a revision such as 3.1207"));
  }

  private Moment moment(Timeline backup) throws CommandException {
    Moment moment = MomentParser.parse(at);
    if (at != null) {
      return moment;
    }
    if (!hasBackup() || backup.hasFolder()) {
      throw CommandException.badUsage("--at: got nothing; takes " + MomentParser.FORMS);
    }
    return new Moment.AtRevision(backup.lastRun().end(), moment.zone());
  }

  private Set<Planner.Flag> flags(boolean keepReplaced) {
    Set<Planner.Flag> flags = EnumSet.noneOf(Planner.Flag.class);
    if (onlyMissing) {
      flags.add(Planner.Flag.ONLY_MISSING);
    }
    if (expiring) {
      flags.add(Planner.Flag.EXPIRING);
    }
    if (keepReplaced) {
      flags.add(Planner.Flag.KEEP_REPLACED);
    }
    return flags;
  }

  /** The keys with a write after this revision. Only the writes show a key that is absent now. */
  private static Set<Key> writtenAfter(Revision after, Run now, Selection keys, Progress progress)
      throws CommandException, DamagedFileException, IOException, InterruptedException {
    Set<Key> written = new HashSet<>();
    long end = now.end().version();
    now.read(
        after,
        end,
        write -> {
          if (write.get(0).epoch() < after.epoch()) {
            throw CommandException.failed(
                "revision "
                    + after
                    + " is not among the cluster's confirmed writes; check its epoch");
          }
          write.stream().map(Mutation::key).filter(keys::contains).forEach(written::add);
        },
        progress.ofBytes(now.bytesBetween(after.version(), end)));
    if (after.version() < now.start().version() || after.version() > end) {
      throw CommandException.failed(
          "the writes since "
              + after
              + " are unknown, so conflicts cannot be found; run the preview again, without"
              + " --unchanged-since and --yes");
    }
    return written;
  }

  private Iterator<KeyValue> present(QuorateClient client, PastState past, Progress progress) {
    if (exact) {
      return client.get(prefix).stream().iterator();
    }
    return new CountingIterator(client.list(prefix).iterator(), past.entries().size(), progress);
  }

  private int apply(
      List<Change> changes,
      Applied applied,
      PastState past,
      QuorateClient client,
      Terminal terminal)
      throws CommandException, IOException {
    try {
      new ChangeWriter(client, quorum.get(), applied).write(changes);
    } catch (QuorateException failed) {
      if (applied.report().changes() == 0 && ExitStatus.of(failed) != ExitStatus.UNKNOWN_OUTCOME) {
        throw failed;
      }
      finish(applied.report(), past, undo(applied, terminal), terminal);
      throw new CommandException(
          ExitStatus.UNKNOWN_OUTCOME,
          "the revert has stopped midway; run it again with --at "
              + past.revision()
              + ": "
              + failed.getMessage()
              + Advice.on(failed));
    }
    finish(applied.report(), past, undo(applied, terminal), terminal);
    return applied.report().status();
  }

  /** The command that undoes the applied changes; empty if there are none. */
  private String undo(Applied applied, Terminal terminal) {
    Revision before = applied.before();
    UndoFile file = applied.undoFile();
    if (before == null) {
      return "";
    }
    if (file == null) {
      return revert(terminal, before, applied.last(), Set.of("--only-missing"));
    }
    Set<String> omitted = new HashSet<>(PER_RUN);
    omitted.addAll(List.of("--from", "--exact", "--only-missing", "--all-keys", "--expiring"));
    List<String> options = ShellWords.optionsExcept(spec.commandLine().getParseResult(), omitted);
    options.addAll(List.of("--format", "quorate"));
    return ShellWords.command(terminal.program(), "import", file.path().toString(), options);
  }

  private String revert(Terminal terminal, Revision to, Revision seen, Set<String> without) {
    Set<String> omitted = new HashSet<>(PER_RUN);
    omitted.addAll(without);
    List<String> options =
        new ArrayList<>(ShellWords.optionsExcept(spec.commandLine().getParseResult(), omitted));
    options.addAll(List.of("--at", to.toString(), "--unchanged-since", seen.toString(), "--yes"));
    return ShellWords.command(terminal.program(), "revert", prefix, options);
  }

  private void finish(RevertReport report, PastState past, String command, Terminal terminal)
      throws IOException {
    report.finish();
    if (report.count(Outcome.UNKNOWN) > 0) {
      note(
          terminal,
          "the nodes have only the writes after "
              + past.run().start()
              + "; for the unknown keys, go back to the moment of a backup with --from");
    }
    String label = yes ? "to undo this: " : "to apply this: ";
    print(
        terminal,
        report.summary(yes) + (command.isEmpty() ? "" : "\n" + label + command),
        out -> {
          out.writeStringField("revision", past.revision().toString());
          out.writeBooleanField("applied", yes);
          report.writeCounts(out);
          out.writeStringField("command", command.isEmpty() ? null : command);
        });
  }
}
