package io.quorate.admin.undo;

import io.quorate.admin.backup.cluster.Cluster;
import io.quorate.admin.backup.cluster.ClusterException;
import io.quorate.admin.backup.cluster.Selection;
import io.quorate.admin.backup.folder.DamagedFileException;
import io.quorate.admin.backup.past.Run;
import io.quorate.admin.backup.past.Timeline;
import io.quorate.client.QuorateClient;
import io.quorate.client.Quorum;
import io.quorate.command.CommandException;
import io.quorate.command.JsonOption;
import io.quorate.command.Progress;
import io.quorate.command.Terminal;
import io.quorate.core.data.Key;
import io.quorate.core.data.Mutation;
import io.quorate.core.data.Revision;
import java.io.IOException;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import picocli.CommandLine.ParseResult;

/**
 * Makes a prefix equal to the input of {@code import --prune}. This is a revert whose wanted state
 * comes from a file, so it has a revert's preview, conditions, undo file and exit statuses.
 *
 * @param given the arguments of the import, for the commands that it offers
 */
public record Mirror(
    QuorateClient client,
    Cluster nodes,
    Quorum quorum,
    Terminal terminal,
    JsonOption json,
    PlanOptions plan,
    ParseResult given) {

  /**
   * All keys that the prefix is to have.
   *
   * @param file as the user has named it
   * @param puts in byte order, and all within the prefix
   * @param leases the keys to which some of the puts are attached
   */
  public record Input(String file, Iterator<Mutation> puts, long count, Set<Key> leases) {}

  /** Returns the exit status. */
  public int run(String prefix, Input input)
      throws CommandException, IOException, InterruptedException {
    var keys = new Selection(Key.of(prefix), /* exact= */ false);
    try (Progress progress = Progress.on(terminal, "processed")) {
      LinePrinter printer = (text, fields) -> json.print(terminal, text, fields);
      var report = new RevertReport(RevertReport.Subject.IMPORT, printer, progress);
      var offered = new OfferedCommands(terminal.program(), keys, given);
      return run(new RevertSteps(client, terminal, keys, progress, report, offered), input);
    } catch (ClusterException failed) {
      throw failed.toCommandException();
    } catch (DamagedFileException damaged) {
      throw CommandException.failed(damaged.line());
    }
  }

  private int run(RevertSteps steps, Input input)
      throws ClusterException,
          CommandException,
          DamagedFileException,
          IOException,
          InterruptedException {
    Revision previewed = plan.previewRevision();
    Revision seen = nodes.awaitLeader().confirmed();
    Set<Planner.Flag> flags = plan.includesExpiring() ? Set.of(Planner.Flag.EXPIRING) : Set.of();
    try (var file = new UndoFile(terminal)) {
      UndoFile undo = plan.isApplied() ? file : null;
      var planner =
          new Planner(input.leases()::contains, flags, steps.leases(), steps.report(), undo);
      List<Change> changes = planner.plan(input, steps.merge());
      if (previewed != null) {
        // Read after the listing, so that the writes during this command are found too.
        Run latest = Timeline.EMPTY.continuedBy(nodes, steps.keys()).lastRun();
        previewed = latest.batchBoundary(previewed);
        changes = steps.withoutConflicts(changes, previewed, latest);
        if (plan.isApplied()) {
          seen = previewed; // a second run must not overwrite the conflicts
        }
      }
      String apply = steps.offered().applyImport(input.file(), seen);
      String next = steps.carryOut(changes, undo, quorum, apply);
      planner.adviseOnExpiring(steps);
      if (undo == null && !changes.isEmpty() && input.file().equals("-")) {
        steps.note("the command that applies this needs the same standard input");
      }
      return steps.report().finish(plan.isApplied(), null, next);
    }
  }
}
