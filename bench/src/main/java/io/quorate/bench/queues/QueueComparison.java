package io.quorate.bench.queues;

import io.quorate.bench.tools.Bench;
import io.quorate.command.CommandException;
import io.quorate.loadgen.engine.cluster.ScratchDirectory;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** Measures all loads under each condition, with new nodes and clients of both builds. */
public final class QueueComparison {
  public static final int DEFAULT_ROUNDS = 1;

  private final Bench bench;
  private final Checkout own;
  private final Checkout other;
  private final double diskFsyncMillis;

  public QueueComparison(Bench bench, Checkout own, Checkout other, double diskFsyncMillis) {
    this.bench = bench;
    this.own = own;
    this.other = other;
    this.diskFsyncMillis = diskFsyncMillis;
  }

  /** A condition that cannot be completed keeps its cells, and does not stop the others. */
  public QueueReport measure(Set<Condition> conditions) {
    List<Cell> cells = new ArrayList<>();
    List<String> problems = new ArrayList<>();
    for (Condition condition : conditions) {
      try {
        // Throws if the user has requested a stop.
        bench.pause(Duration.ZERO);
        measure(condition, cells);
      } catch (CommandException failure) {
        String problem = condition.id() + ": " + failure.getMessage();
        bench.printProgress(problem);
        problems.add(problem);
      }
    }
    return new QueueReport(cells, problems);
  }

  private void measure(Condition condition, List<Cell> cells) throws CommandException {
    bench.printProgress(condition.id() + ": starting both builds");
    try (ScratchDirectory ownData = bench.dataDirectory();
        ScratchDirectory otherData = bench.dataDirectory();
        Side ours = Side.start(bench, "this build", own, condition, ownData.path());
        Side theirs = Side.start(bench, "the other build", other, condition, otherData.path())) {
      ours.startClients(own, own.root());
      theirs.startClients(other, own.root());
      Turns turns = new Turns(bench, condition, diskFsyncMillis, ours, theirs);
      turns.prepare();
      Repetition repetition = new Repetition(bench.plan().rounds());
      bench.printProgress(condition.id() + ": bursts after idle time");
      cells.addAll(repetition.measure(turns::burstsAfterIdleTime));
      for (WriteQuorum quorum : WriteQuorum.values()) {
        bench.printProgress(condition.id() + ": bulk load with the quorum " + quorum.label());
        cells.addAll(repetition.measure(() -> turns.besideBulkLoad(quorum)));
      }
    }
  }
}
