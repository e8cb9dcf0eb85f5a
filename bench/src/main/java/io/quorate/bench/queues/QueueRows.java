package io.quorate.bench.queues;

import io.quorate.bench.comparison.ComparisonRunner;
import io.quorate.bench.comparison.Repetition;
import io.quorate.bench.comparison.RowSet;
import io.quorate.bench.tools.Bench;
import io.quorate.command.CommandException;
import io.quorate.loadgen.engine.cluster.ScratchDirectory;
import java.util.List;
import java.util.Set;

/** Measures all loads under each condition, with new nodes and clients of both builds. */
public final class QueueRows implements RowSet {
  public static final int DEFAULT_ROUNDS = 1;

  /** For all loads of a condition together, which keeps the whole table below 20 minutes. */
  private static final int SPARE_TURNS = 2;

  private final Bench bench;
  private final Checkout own;
  private final Checkout other;
  private final Set<Condition> conditions;
  private final double diskFsyncMillis;

  public QueueRows(
      Bench bench,
      Checkout own,
      Checkout other,
      Set<Condition> conditions,
      double diskFsyncMillis) {
    this.bench = bench;
    this.own = own;
    this.other = other;
    this.conditions = conditions;
    this.diskFsyncMillis = diskFsyncMillis;
  }

  @Override
  public Legend legend() {
    return new Legend(
        "queues",
        "this build",
        "other",
        "Times are in milliseconds. Each is a mean, with its 95 % confidence interval.");
  }

  @Override
  public List<Group> groups() {
    return conditions.stream()
        .map(condition -> new Group(condition.id(), runner -> measure(condition, runner)))
        .toList();
  }

  private void measure(Condition condition, ComparisonRunner runner) throws CommandException {
    try (ScratchDirectory ownData = bench.dataDirectory();
        ScratchDirectory otherData = bench.dataDirectory();
        Side ours = Side.start(bench, "this build", own, condition, ownData.path());
        Side theirs = Side.start(bench, "the other build", other, condition, otherData.path())) {
      ours.startClients(own, own.root());
      theirs.startClients(other, own.root());
      Turns turns = new Turns(bench, condition, diskFsyncMillis, ours, theirs);
      turns.prepare();
      Repetition repetition = runner.repetition(SPARE_TURNS);
      bench.printProgress(condition.id() + ": bursts after idle time");
      repetition.measure(settled -> turns.burstsAfterIdleTime());
      for (WriteQuorum quorum : WriteQuorum.values()) {
        bench.printProgress(condition.id() + ": bulk load with the quorum " + quorum.label());
        repetition.measure(settled -> turns.besideBulkLoad(quorum));
      }
    }
  }
}
