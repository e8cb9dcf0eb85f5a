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
import io.quorate.client.QuorateClient;
import io.quorate.command.CommandException;
import io.quorate.command.ExitStatus;
import io.quorate.command.Progress;
import io.quorate.command.Terminal;
import io.quorate.core.data.Key;
import io.quorate.core.data.Revision;
import java.io.IOException;
import java.nio.file.Path;
import java.util.EnumSet;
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

  @Option(
      names = "--undo",
      paramLabel = "FILE",
      description = "instead of --at: undo the revert that has saved this file")
  private @Nullable Path undo;

  @Mixin private WriteQuorumOptions quorum = new WriteQuorumOptions();
  @Spec private CommandSpec spec = CommandSpec.create();

  /** The undo file, once it is saved. */
  private @Nullable Path saved;

  /** Writes are applied before their lines are printed. */
  @Override
  public int statusWithoutOutput(boolean brokenPipe) {
    return yes ? ExitStatus.UNKNOWN_OUTCOME : super.statusWithoutOutput(brokenPipe);
  }

  @Override
  protected int run(QuorateClient client, Terminal terminal)
      throws CommandException, IOException, InterruptedException {
    Selection keys = selection();
    try (Cluster nodes = connect(terminal);
        Progress progress = Progress.on(terminal, "processed")) {
      var steps =
          new RevertSteps(
              client,
              terminal,
              keys,
              progress,
              new RevertReport((text, fields) -> print(terminal, text, fields), progress),
              new OfferedCommands(terminal.program(), prefix, spec.commandLine().getParseResult()));
      return undo == null ? revert(steps, nodes) : undo(steps, undo);
    } catch (ClusterException failed) {
      throw failed.toCommandException();
    } catch (DamagedFileException damaged) {
      throw CommandException.failed(damaged.line());
    }
  }

  private int revert(RevertSteps steps, Cluster nodes)
      throws ClusterException,
          CommandException,
          DamagedFileException,
          IOException,
          InterruptedException {
    Revision previewed = previewRevision();
    Timeline backup = openBackup();
    backup.warnOfProblems(steps.terminal());
    Moment moment = moment(backup);
    Timeline timeline = backup.continuedBy(nodes, steps.keys());
    PastState past = PastState.loadKnown(timeline, moment, steps.keys(), steps.progress());
    steps.note("reverting to " + past.description());
    Run now = timeline.lastRun();
    var file = new UndoFile(steps.terminal().temporaryDirectory());
    try {
      Set<Key> writtenSince =
          past.isComplete() ? Set.of() : steps.writtenAfter(past.revision(), now);
      List<Change> changes =
          new Planner(past, flags(), steps.report(), yes ? file : null)
              .plan(steps.merge(), writtenSince);
      if (previewed != null) {
        // Read after the listing, so that the writes during this command are found too.
        Run latest = openBackup().continuedBy(nodes, steps.keys()).lastRun();
        changes = steps.withoutConflicts(changes, previewed, latest);
      }
      if (steps.report().count(Outcome.UNKNOWN) > 0) {
        steps.note(
            "the nodes have only the writes after "
                + past.run().start()
                + "; for the unknown keys, go back to the moment of a backup with --from");
      }
      if (!yes) {
        return steps.preview(
            changes, past.revision(), steps.offered().apply(past.revision(), now.end()));
      }
      // A later revert can undo this one only if it knows the present values, and may remove the
      // new ones.
      if (!changes.isEmpty()
          && (expiring || (now.firstComplete() == null && !now.equals(past.run())))) {
        save(file, steps);
      }
      return apply(steps, changes, past.revision(), file);
    } finally {
      if (saved == null) {
        file.discard();
      }
    }
  }

  private int apply(RevertSteps steps, List<Change> changes, Revision to, UndoFile file)
      throws CommandException, IOException {
    // Between two batches, others can write. Only a file tells their keys from the revert's.
    var applied =
        new Applied(steps.report(), steps.progress(), changes.size(), () -> save(file, steps));
    steps.write(changes, quorum.get(), applied, " with --at " + to);
    OfferedCommands offered = steps.offered();
    return steps.finish(
        to, saved == null ? offered.undo(applied.before(), applied.last()) : offered.undo(saved));
  }

  /** Names the way back before the first write, because the command may not reach its end. */
  private void save(UndoFile file, RevertSteps steps) throws CommandException, IOException {
    if (saved == null) {
      Path path = file.save();
      saved = path;
      steps.note("saved what the revert replaces, for: " + steps.offered().undo(path));
    }
  }

  private int undo(RevertSteps steps, Path file) throws CommandException, IOException {
    if (at != null || hasBackup() || unchangedSince != null || onlyMissing || expiring) {
      throw CommandException.badUsage(
          "--undo excludes --at, --from, --unchanged-since, --only-missing and --expiring; leave"
              + " them out");
    }
    List<Change> changes =
        UndoPlanner.plan(UndoFile.read(file), steps.keys(), steps.merge(), steps.report());
    if (!yes) {
      return steps.preview(changes, null, steps.offered().undo(file));
    }
    var applied = new Applied(steps.report(), steps.progress(), changes.size(), () -> {});
    steps.write(changes, quorum.get(), applied, "");
    return steps.finish(null, "");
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

  private Set<Planner.Flag> flags() {
    Set<Planner.Flag> flags = EnumSet.noneOf(Planner.Flag.class);
    if (onlyMissing) {
      flags.add(Planner.Flag.ONLY_MISSING);
    }
    if (expiring) {
      flags.add(Planner.Flag.EXPIRING);
    }
    return flags;
  }
}
