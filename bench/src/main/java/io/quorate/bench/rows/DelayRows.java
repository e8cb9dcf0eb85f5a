package io.quorate.bench.rows;

import io.quorate.bench.results.Result;
import io.quorate.bench.results.Results;
import io.quorate.bench.results.Row;
import io.quorate.bench.results.Series;
import io.quorate.bench.tools.Bench;
import io.quorate.bench.tools.Samples;
import io.quorate.charts.Topology;
import io.quorate.charts.model.Prediction;
import io.quorate.client.http.NodeUrl;
import io.quorate.command.CommandException;
import io.quorate.loadgen.WriteMeasurement;
import io.quorate.loadgen.client.NodeStatus;
import io.quorate.loadgen.client.StatusReader;
import io.quorate.loadgen.cluster.DelayRange;
import io.quorate.loadgen.cluster.LocalCluster;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;

/**
 * What the injected delay costs beyond itself, at 500 writes a second: how late writes are sent,
 * and how much the latency of a quorum exceeds the prediction plus the latency without delay.
 */
public final class DelayRows implements Experiment {
  private static final double RATE = 500;
  private static final double MEDIAN = 0.5;
  private static final Duration SETTLE = Duration.ofSeconds(1);

  private final Series medianErrors = new Series();
  private final Series p99Errors = new Series();
  private final List<String> details = new ArrayList<>();
  private double worst = Double.NEGATIVE_INFINITY;

  @Override
  public Set<Row> rows() {
    return Set.of(Row.DELAY_MEDIAN, Row.DELAY_P99, Row.QUORUM_LATENCY);
  }

  @Override
  public void measure(Bench bench, Set<Row> wanted, Results results) throws CommandException {
    try (LocalCluster cluster = bench.cluster(Bench.FOLLOWERS)) {
      NodeUrl leader = cluster.leader();
      // Compiles the hot code: at this rate alone that would take minutes.
      for (DelayRange delay : List.of(Bench.DELAY, Bench.NO_DELAY)) {
        bench.setDelay(leader, delay);
        warm(bench, leader, Bench.FOLLOWERS, 8 * RATE, bench.plan().warmup().dividedBy(2));
      }
      for (int quorum = 1; quorum <= Bench.FOLLOWERS; quorum++) {
        bench.printProgress("injected delay and quorum, w=" + quorum + " of " + Bench.FOLLOWERS);
        addQuorum(bench, leader, quorum);
      }
    }
    report(wanted, results, bench.plan().quorum());
  }

  /** Starts alternately with and without delay, so that a drift favours neither. */
  private void addQuorum(Bench bench, NodeUrl leader, int quorum) throws CommandException {
    if (quorum % 2 == 0) {
      double with = medianWithDelay(bench, leader, quorum);
      addBeyond(quorum, with, median(bench, leader, Bench.NO_DELAY, quorum));
    } else {
      double without = median(bench, leader, Bench.NO_DELAY, quorum);
      addBeyond(quorum, medianWithDelay(bench, leader, quorum), without);
    }
  }

  /** Microseconds. */
  private double medianWithDelay(Bench bench, NodeUrl leader, int quorum) throws CommandException {
    double median = median(bench, leader, Bench.DELAY, quorum);
    addDelayErrors(bench, leader);
    return median;
  }

  /** Microseconds. */
  private static double median(Bench bench, NodeUrl leader, DelayRange delay, int quorum)
      throws CommandException {
    bench.setDelay(leader, delay);
    warm(bench, leader, quorum, RATE, SETTLE);
    bench.setDelay(leader, delay);
    Duration length = bench.plan().quorum();
    return new WriteMeasurement(bench.client(), leader, quorum, bench.context())
        .run(RATE, length)
        .p50Us();
  }

  private static void warm(Bench bench, NodeUrl leader, int quorum, double rate, Duration length)
      throws CommandException {
    new WriteMeasurement(bench.client(), leader, quorum, bench.context()).warmUp(rate, length);
  }

  private void addDelayErrors(Bench bench, NodeUrl leader) throws CommandException {
    List<NodeStatus.DelayError> errors =
        new StatusReader(bench.client())
            .leaderStatus(leader).followers().stream()
                .map(NodeStatus.Follower::delayError)
                .filter(Objects::nonNull)
                .toList();
    requireAll(errors, Bench.FOLLOWERS);
    medianErrors.add(
        new Samples(errors.stream().map(NodeStatus.DelayError::p50).toList()).median());
    p99Errors.add(new Samples(errors.stream().map(NodeStatus.DelayError::p99).toList()).max());
  }

  /**
   * Fails unless every follower has measurements.
   *
   * @param errors one for each follower for which the leader reports one
   */
  public static void requireAll(List<NodeStatus.DelayError> errors, int followers)
      throws CommandException {
    long measured = errors.stream().filter(error -> error.count() > 0).count();
    if (measured < followers) {
      throw CommandException.failed(
          "the leader reports the error of the injected delay of only "
              + measured
              + " of "
              + followers
              + " followers");
    }
  }

  private void addBeyond(int quorum, double with, double without) {
    Prediction prediction =
        new Prediction(
            quorum,
            Topology.uniform(Bench.FOLLOWERS, Bench.DELAY.minMs(), Bench.DELAY.maxMs()).links());
    double predicted = prediction.quantile(MEDIAN);
    double beyond = with - predicted - without;
    worst = Math.max(worst, beyond);
    details.add(
        String.format(
            Locale.ROOT,
            "w=%d: %.0f (%.0f - %.0f - %.0f)",
            quorum,
            beyond,
            with,
            predicted,
            without));
  }

  private void report(Set<Row> wanted, Results results, Duration pass) {
    String load =
        String.format(
            Locale.ROOT, "at %.0f writes/s, one pass of %d s a quorum", RATE, pass.toSeconds());
    if (wanted.contains(Row.DELAY_MEDIAN)) {
      results.add(
          Result.measured(
              Row.DELAY_MEDIAN, medianErrors.samples(), load + "; median of the followers"));
    }
    if (wanted.contains(Row.DELAY_P99)) {
      results.add(
          Result.measured(Row.DELAY_P99, p99Errors.samples(), load + "; worst of the followers"));
    }
    if (wanted.contains(Row.QUORUM_LATENCY)) {
      results.add(
          Result.measured(
              Row.QUORUM_LATENCY, Samples.of(worst), load + "; " + String.join("; ", details)));
    }
  }
}
