package io.quorate.admin.backup.past;

import io.quorate.admin.backup.cluster.Cluster;
import io.quorate.admin.backup.cluster.ClusterException;
import io.quorate.admin.backup.cluster.LeaderStatus;
import io.quorate.admin.backup.cluster.Selection;
import io.quorate.admin.backup.folder.BaseFile;
import io.quorate.admin.backup.folder.Catalog;
import io.quorate.admin.backup.folder.DamagedFileException;
import io.quorate.admin.backup.folder.FileNames;
import io.quorate.admin.backup.folder.Lineage;
import io.quorate.admin.backup.folder.RecordedRun;
import io.quorate.command.CommandException;
import io.quorate.command.Terminal;
import io.quorate.core.data.Revision;
import io.quorate.core.state.StateHead;
import io.quorate.log.storage.FileFailure;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** All that is known of a cluster's past: runs of writes, with gaps between them. Immutable. */
public final class Timeline {

  /** Nothing is known without a backup, apart from what the nodes have. */
  public static final Timeline EMPTY = new Timeline(List.of(), List.of(), null);

  private static final String SOURCES = "the folder of backup --follow, or a backup file";

  /**
   * Where a backup ends.
   *
   * @param clusterId empty for an ordinary backup, which names no cluster
   * @param version the backup has writes through this version
   * @param completeThrough the backup lacks none through this revision
   * @param damage hides later writes; empty if there is none
   */
  private record End(
      Path source,
      String clusterId,
      Lineage lineage,
      long version,
      Revision completeThrough,
      @Nullable String damage) {}

  private final List<Run> runs;
  private final List<String> problems;
  private final @Nullable End end;

  private Timeline(List<Run> runs, List<String> problems, @Nullable End end) {
    this.runs = runs;
    this.problems = problems;
    this.end = end;
  }

  /**
   * Opens the folder of a continuous backup, or an ordinary backup.
   *
   * @param flag names the path in an error
   */
  public static Timeline open(String flag, Path source) throws CommandException {
    if (Files.isRegularFile(source)) {
      return ofFile(source);
    }
    String unreadable = FileFailure.whyUnreadable(source);
    if (unreadable != null && Files.notExists(source)) {
      throw CommandException.badUsage(flag + ": " + unreadable + "; name " + SOURCES);
    }
    if (unreadable != null) {
      throw CommandException.failed(unreadable + "; run this as the backup's owner");
    }
    if (!FileNames.isBackupFolder(source)) {
      throw CommandException.flag(flag, source.toString(), SOURCES);
    }
    return of(Catalog.read(source));
  }

  static Timeline of(Catalog catalog) throws CommandException {
    RecordedRun last = catalog.lastRun();
    if (last == null) {
      throw CommandException.failed(
          catalog.problems().isEmpty()
              ? catalog.folder() + " has no writes yet; check that its backup reaches the cluster"
              : catalog.problems().get(0));
    }
    return new Timeline(
        catalog.runs().stream().map(Run::of).toList(),
        catalog.problems(),
        new End(
            catalog.folder(),
            last.origin().clusterId(),
            last.origin().lineage(),
            last.end().version(),
            last.end(),
            catalog.lastDamage()));
  }

  private static Timeline ofFile(Path file) throws CommandException {
    try {
      StateHead head = BaseFile.headOf(file).state();
      var base = new BaseFile(file, BaseFile.describe(file, 0), 0);
      Lineage lineage = Lineage.of(head.epochState());
      // A node without a leader sends what it has, which can lack some of its last writes.
      Revision complete = lineage.revisionAt(Math.min(head.appliedVersion(), head.lastVersion()));
      return new Timeline(
          List.of(Run.of(base)),
          List.of(),
          new End(file, "", lineage, head.lastVersion(), complete, null));
    } catch (DamagedFileException damaged) {
      throw CommandException.failed(damaged.line());
    }
  }

  /** Oldest first. */
  public List<Run> runs() {
    return runs;
  }

  /** One line for each file that is known to be missing or damaged. */
  List<String> problems() {
    return problems;
  }

  public void warnOfProblems(Terminal terminal) {
    problems.forEach(line -> terminal.err().println("warning: " + line));
  }

  /** The damage that hides the backup's last writes; null if there is none. */
  @Nullable String lastDamage() {
    return end == null ? null : end.damage();
  }

  boolean hasBackup() {
    return end != null;
  }

  /** Whether the backup is a folder, which needs no cluster to be of use. */
  public boolean hasFolder() {
    return runs.stream().anyMatch(run -> run.recorded() != null);
  }

  public Run lastRun() {
    return runs.get(runs.size() - 1);
  }

  /**
   * Adds the writes of these keys that the nodes still have. The last run then ends at the
   * cluster's confirmed version.
   *
   * @throws CommandException if the backup is of another cluster
   */
  public Timeline continuedBy(Cluster cluster, Selection keys)
      throws ClusterException, CommandException, InterruptedException {
    LeaderStatus leader = cluster.awaitLeader();
    boolean sameHistory = end != null && isInHistory(end, cluster, leader);
    Revision after = end != null && sameHistory ? end.completeThrough() : Revision.NONE;
    NodeWrites nodes = NodeWrites.find(cluster, leader, keys, after);
    List<Run> all = new ArrayList<>(runs);
    if (sameHistory && nodes.isContinuing()) {
      all.set(all.size() - 1, lastRun().continuedBy(nodes));
    } else {
      String gap =
          sameHistory
              ? "the nodes no longer have the writes after the backup"
              : "the cluster may lack some of the backup's last writes";
      all.add(Run.of(nodes, gap));
    }
    return new Timeline(List.copyOf(all), problems, end);
  }

  /** Whether the cluster has had every write of the backup. */
  private static boolean isInHistory(End end, Cluster cluster, LeaderStatus leader)
      throws ClusterException, CommandException {
    boolean sameCluster = !end.clusterId().isEmpty() && end.clusterId().equals(leader.clusterId());
    if (sameCluster && end.lineage().current().epoch() == leader.epoch()) {
      return true;
    }
    Lineage lineage;
    try {
      lineage = cluster.lineage(leader);
    } catch (ClusterException failed) {
      if (sameCluster) {
        return false; // a caller without the role admin can still use the folder
      }
      throw failed.toCommandException(
          "cannot check that " + end.source() + " is a backup of this cluster: " + failed.line());
    }
    if (!sameCluster && !lineage.isRelatedTo(end.lineage())) {
      throw CommandException.failed(
          end.source()
              + " is a backup of another cluster, or more than 32 leaderships old; check the URL and"
              + " --from, or read its keys with export --from");
    }
    return lineage.continues(end.lineage(), end.version());
  }
}
