package io.quorate.bench.builds;

import io.quorate.bench.app.Application;
import io.quorate.bench.comparison.ComparedRow;
import io.quorate.bench.comparison.ComparisonRunner;
import io.quorate.bench.comparison.RowSet;
import io.quorate.bench.peers.KillableNodes;
import io.quorate.bench.tools.Bench;
import io.quorate.bench.tools.WarmUp;
import io.quorate.command.CommandException;
import io.quorate.loadgen.engine.client.StopSignal;
import io.quorate.loadgen.engine.cluster.ScratchDirectory;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.stream.Stream;

/**
 * Loads a cluster of each build at the same time. A machine's speed drifts by more than most
 * changes gain, and this way both builds see the same drift. Each round has new nodes, because two
 * JVMs never compile the same code alike.
 */
public final class BuildRows implements RowSet {
  /** Enough to resolve about 3 %, and even, so that each build starts first equally often. */
  public static final int DEFAULT_ROUNDS = 8;

  private static final int FOLLOWERS = 2;
  private static final int TURNS_PER_PERIOD = 4;
  private static final Duration SLACK = Duration.ofMinutes(2);
  private static final Duration POLL = Duration.ofMillis(50);

  /** Twice the limit of one cluster, because two share the cores. */
  private static final Duration MAX_WARM_UP = Duration.ofMinutes(3);

  /** What a round does with its two clusters. */
  private interface Work<T> {
    T run(LoadedCluster own, LoadedCluster other) throws CommandException;
  }

  private final Bench bench;
  private final Build own;
  private final Build other;
  private final Application.Load load;
  private final Duration period;
  private int roundsBegun;

  public BuildRows(Bench bench, Build own, Build other, Application.Load load) {
    this.bench = bench;
    this.own = own;
    this.other = other;
    this.load = load;
    this.period = bench.plan().turn().multipliedBy(TURNS_PER_PERIOD);
  }

  @Override
  public Legend legend() {
    return new Legend(
        "builds",
        "this build",
        "other",
        "Each round loads new nodes for "
            + period.toSeconds()
            + " s (cold), and again after a warm-up (warm). The figure of each build is the median"
            + " of its rounds, and the ratio has its 95 % confidence interval. The nodes' CPU time"
            + " excludes their JIT compilers.");
  }

  @Override
  public List<Group> groups() {
    return List.of(new Group("both builds", this::measure));
  }

  private void measure(ComparisonRunner runner) throws CommandException {
    bench.printProgress("warming up the client");
    withNewClusters(true, (ours, theirs) -> loadBoth(ours, theirs, period));
    runner.repetition(/* spareTurns= */ 0).measure(settled -> nextRound());
  }

  private List<ComparedRow> nextRound() throws CommandException {
    roundsBegun++;
    bench.printRound("both builds", roundsBegun);
    return withNewClusters(roundsBegun % 2 == 1, this::measureRound);
  }

  private List<ComparedRow> measureRound(LoadedCluster ours, LoadedCluster theirs)
      throws CommandException {
    Turn.Pair cold = loadBoth(ours, theirs, period);
    WarmUp.run(
        length -> {
          Turn.Pair pair = loadBoth(ours, theirs, length);
          return pair.own().perSecond() + pair.other().perSecond();
        },
        MAX_WARM_UP);
    Turn.Pair warm = loadBoth(ours, theirs, period);
    return Stream.concat(cold.rows("cold").stream(), warm.rows("warm").stream()).toList();
  }

  /** The builds start first in turn, because the first has longer to compile its code. */
  private <T> T withNewClusters(boolean ownFirst, Work<T> work) throws CommandException {
    try (ScratchDirectory firstData = bench.dataDirectory();
        ScratchDirectory secondData = bench.dataDirectory();
        KillableNodes firstNodes = start(ownFirst ? own : other, firstData);
        KillableNodes secondNodes = start(ownFirst ? other : own, secondData);
        LoadedCluster first = new LoadedCluster(bench, firstNodes);
        LoadedCluster second = new LoadedCluster(bench, secondNodes)) {
      Future<LoadedCluster> firstFilled = inBackground(() -> filled(first));
      Future<LoadedCluster> secondFilled = inBackground(() -> filled(second));
      await(firstFilled);
      await(secondFilled);
      return ownFirst ? work.run(first, second) : work.run(second, first);
    }
  }

  private KillableNodes start(Build build, ScratchDirectory data) throws CommandException {
    return KillableNodes.start(bench.withNodeCommand(build.command()), FOLLOWERS, data.path());
  }

  private static LoadedCluster filled(LoadedCluster cluster)
      throws ExecutionException, InterruptedException {
    cluster.insertRecords();
    return cluster;
  }

  private Turn.Pair loadBoth(LoadedCluster ours, LoadedCluster theirs, Duration length)
      throws CommandException {
    Future<Turn> ownTurn = inBackground(() -> ours.run(load, length));
    Future<Turn> otherTurn = inBackground(() -> theirs.run(load, length));
    return new Turn.Pair(await(ownTurn), await(otherTurn));
  }

  private static <T> Future<T> inBackground(Callable<T> task) {
    FutureTask<T> future = new FutureTask<>(task);
    Thread thread = new Thread(future, "load");
    thread.setDaemon(true);
    thread.start();
    return future;
  }

  private <T> T await(Future<T> task) throws CommandException {
    bench.await(task::isDone, period.plus(SLACK), POLL, "the load does not end");
    try {
      return task.get();
    } catch (ExecutionException failed) {
      if (failed.getCause() instanceof CommandException explained) {
        throw explained;
      }
      throw CommandException.failed("the load failed: " + failed.getMessage());
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
      throw CommandException.failed(StopSignal.STOPPED);
    }
  }
}
