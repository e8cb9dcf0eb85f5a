package io.quorate.admin.undo;

import io.quorate.admin.backup.cluster.Cluster;
import io.quorate.admin.backup.cluster.ClusterException;
import io.quorate.admin.backup.cluster.Selection;
import io.quorate.admin.backup.folder.DamagedFileException;
import io.quorate.admin.backup.past.Moment;
import io.quorate.admin.backup.past.MomentParser;
import io.quorate.admin.backup.past.PastState;
import io.quorate.admin.backup.past.Run;
import io.quorate.admin.backup.past.Timeline;
import io.quorate.client.QuorateClient;
import io.quorate.command.CommandException;
import io.quorate.command.ExitStatus;
import io.quorate.command.Progress;
import io.quorate.command.Terminal;
import io.quorate.command.WriteQuorumOptions;
import io.quorate.core.data.Key;
import io.quorate.core.data.Revision;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
    description = {
      "Puts keys back as they were at an earlier moment.",
      "Without --yes, only shows what would change. Leaves locks, leases and their keys alone."
          + " Saves the values that it replaces in TMPDIR."
          + " Exit status with --yes: 4 if a key has changed meanwhile, 3 if a key's earlier state"
          + " is unknown or was not brought back, 5 if the revert has stopped midway and can be run"
          + " again."
    })
final class RevertCommand extends PastCommand {
  @Parameters(paramLabel = "PREFIX", description = "what the keys begin with")
  private String prefix = "";

  @Option(
      names = "--at",
      paramLabel = "MOMENT",
      description = MomentParser.FORMS + " (default with a backup file: the file's moment)")
  private @Nullable String at;

  @Option(names = "--exact", description = "revert only the key PREFIX itself")
  private boolean exact;

  @Option(names = "--only-missing", description = "only bring back keys that are absent now")
  private boolean onlyMissing;

  @Mixin private PlanOptions plan = new PlanOptions();

  @Option(
      names = "--undo",
      paramLabel = "FILE",
      description =
          "undo the revert or the import --prune that has saved this file; --at with --unchanged-since applies only if the file is gone")
  private @Nullable Path undo;

  @Mixin private WriteQuorumOptions quorum = new WriteQuorumOptions();

  /** Writes are applied before their lines are printed. */
  @Override
  public int statusWithoutOutput(boolean brokenPipe) {
    return plan.isApplied() ? ExitStatus.UNKNOWN_OUTCOME : super.statusWithoutOutput(brokenPipe);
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
              new RevertReport(RevertReport.Subject.REVERT, printer(terminal), progress),
              offered(terminal, keys));
      if (undo == null) {
        return revert(steps, nodes);
      }
      requireOptionsOfUndo();
      if (at != null && Files.notExists(undo)) {
        steps.note(undo + " does not exist, so the values come from the history");
        return revert(steps, nodes);
      }
      return undo(steps, undo);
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
    Revision previewed = plan.previewRevision();
    Timeline backup = openBackup();
    backup.warnOfProblems(steps.terminal());
    Moment moment = moment(backup);
    Timeline timeline = backup.continuedBy(nodes, steps.keys());
    PastState past = PastState.loadKnown(timeline, moment, steps.keys(), steps.progress());
    steps.note("reverting to " + past.description());
    Run now = timeline.lastRun();
    try (var file = new UndoFile(steps.terminal())) {
      Set<Key> writtenSince =
          past.isComplete() ? Set.of() : steps.writtenAfter(past.revision(), now);
      var planner =
          new Planner(
              past::isKnownLease,
              flags(),
              steps.leases(),
              steps.report(),
              plan.isApplied() ? file : null);
      List<Change> changes = planner.plan(past, steps.merge(), writtenSince);
      if (previewed != null) {
        // Read after the listing, so that the writes during this command are found too.
        Run latest = openBackup().continuedBy(nodes, steps.keys()).lastRun();
        previewed = latest.batchBoundary(previewed);
        changes = steps.withoutConflicts(changes, previewed, latest);
      }
      // A second run must not overwrite what others write in between.
      Revision seen = plan.isApplied() && previewed != null ? previewed : now.end();
      String next =
          steps.carryOut(
              changes,
              plan.isApplied() ? file : null,
              quorum.get(),
              steps.offered().apply(past.revision(), seen));
      adviseOnLeftKeys(steps, past, planner);
      if (changes.isEmpty() && past.isComplete() && past.entries().isEmpty()) {
        steps.note("no key matched PREFIX at that moment; check its spelling, and --at");
      }
      return steps.report().finish(plan.isApplied(), past.revision(), next);
    }
  }

  /** Never suggests an older moment for the whole prefix, which would lose the newer values. */
  private void adviseOnLeftKeys(RevertSteps steps, PastState past, Planner planner)
      throws IOException {
    if (steps.report().count(Outcome.UNKNOWN) > 0) {
      steps.note(
          "the nodes have only the writes after "
              + past.run().start()
              + (hasBackup()
                  ? ", and the backup ends before those"
                  : "; for the unknown keys, keep --at and add --from with a backup")
              + "; an older backup can supply one key at a time: revert KEY --exact --from BACKUP");
    }
    planner.adviseOnExpiring(steps);
  }

  private void requireOptionsOfUndo() throws CommandException {
    boolean hasRevisions = at != null && plan.previewRevision() != null;
    boolean readsHistory = at != null || plan.previewRevision() != null || hasBackup();
    if (onlyMissing || plan.includesExpiring() || (readsHistory && !hasRevisions)) {
      throw CommandException.badUsage(
          "--undo excludes --only-missing and --expiring, and takes --at, --from and"
              + " --unchanged-since only as a revert has printed them; leave them out");
    }
  }

  private int undo(RevertSteps steps, Path file) throws CommandException, IOException {
    List<UndoFile.Entry> saved = UndoFile.read(file);
    String command = steps.offered().undo(file);
    try (var redo = new UndoFile(steps.terminal())) {
      List<Change> changes = UndoPlanner.plan(saved, steps, plan.isApplied() ? redo : null);
      return steps
          .report()
          .finish(
              plan.isApplied(),
              null,
              steps.carryOut(changes, plan.isApplied() ? redo : null, quorum.get(), command));
    }
  }

  private Selection selection() throws CommandException {
    if (prefix.isEmpty() && exact) {
      throw CommandException.badUsage("PREFIX is empty; with --exact, name one key");
    }
    if (prefix.isEmpty() && !plan.allowsAllKeys()) {
      throw CommandException.badUsage(
          "PREFIX is empty; name the keys, or give --all-keys to revert the whole store");
    }
    return new Selection(Key.of(prefix), exact);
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
    if (plan.includesExpiring()) {
      flags.add(Planner.Flag.EXPIRING);
    }
    return flags;
  }
}
