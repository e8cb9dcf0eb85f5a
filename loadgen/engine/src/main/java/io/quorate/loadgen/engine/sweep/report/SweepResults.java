package io.quorate.loadgen.engine.sweep.report;

import io.quorate.charts.EnumNames;
import io.quorate.charts.QuorumRatios;
import io.quorate.charts.Statistic;
import io.quorate.charts.Sweep;
import io.quorate.loadgen.engine.sweep.plan.Pass;
import io.quorate.loadgen.engine.sweep.plan.SweepSettings;
import io.quorate.loadgen.engine.sweep.statistics.Block;
import io.quorate.loadgen.engine.sweep.statistics.Confidence;
import io.quorate.loadgen.engine.sweep.statistics.Figures;
import io.quorate.loadgen.engine.sweep.statistics.PairedBlocks;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.HdrHistogram.Histogram;

/**
 * The results of a sweep so far: one for each load, delay, quorum and operation, over all rounds.
 */
final class SweepResults {

  private final SweepSettings settings;

  /** By the name of the pass, then by round. */
  private final Map<String, Map<Integer, PassOutcome>> passes = new LinkedHashMap<>();

  SweepResults(SweepSettings settings) {
    this.settings = settings;
  }

  /** Adds a pass, or replaces what its earlier blocks had measured. */
  void put(PassOutcome outcome) {
    passes
        .computeIfAbsent(outcome.pass().name(), first -> new TreeMap<>())
        .put(outcome.pass().round(), outcome);
  }

  /** A result's name in files and in the log: no comma, no space. */
  static String name(Pass pass, Sweep.Operation operation) {
    return pass.name() + "-" + EnumNames.of(operation);
  }

  /** The latencies of all rounds of a pass, nanoseconds. */
  Histogram total(Pass pass, Sweep.Operation operation) {
    return Block.merge(blocks(passes.getOrDefault(pass.name(), Map.of()).values(), operation));
  }

  private static List<Block> blocks(Collection<PassOutcome> rounds, Sweep.Operation operation) {
    return rounds.stream().flatMap(round -> round.of(operation).blocks().stream()).toList();
  }

  /** As the schema has them. */
  List<Sweep.Result> results() {
    List<Sweep.Result> results = new ArrayList<>();
    for (Map<Integer, PassOutcome> byRound : passes.values()) {
      for (Sweep.Operation operation : Sweep.Operation.values()) {
        List<PassOutcome> rounds =
            byRound.values().stream().filter(round -> !round.of(operation).isEmpty()).toList();
        if (!rounds.isEmpty()) {
          results.add(result(rounds, operation));
        }
      }
    }
    results.sort(
        Comparator.comparing(Sweep.Result::load)
            .thenComparing(Sweep.Result::delay)
            .thenComparingInt(Sweep.Result::quorum));
    return results;
  }

  /**
   * Compares each two quorums of a load. A round with a single block for each pass took no turns,
   * and is left out.
   */
  List<QuorumRatios> ratios() {
    List<QuorumRatios> ratios = new ArrayList<>();
    for (Sweep.Load load : settings.loads()) {
      TreeMap<Integer, Map<Integer, PassOutcome>> byQuorum = new TreeMap<>();
      for (Map<Integer, PassOutcome> byRound : passes.values()) {
        Pass pass = byRound.values().iterator().next().pass();
        if (pass.load() == load && pass.delay() == Sweep.Delay.INJECTED && pass.zones() == 1) {
          byQuorum.put(pass.quorum(), byRound);
        }
      }
      for (var from : byQuorum.entrySet()) {
        for (var to : byQuorum.tailMap(from.getKey(), false).entrySet()) {
          PairedBlocks blocks = pair(from.getValue(), to.getValue());
          if (blocks.isComparable()) {
            ratios.add(
                new QuorumRatios(
                    load,
                    from.getKey(),
                    to.getKey(),
                    blocks.ofLatency(Statistic.MEAN),
                    blocks.ofLatency(Statistic.P50),
                    blocks.ofLatency(Statistic.P95),
                    blocks.ofLatency(Statistic.P99),
                    load == Sweep.Load.OPEN ? null : blocks.ofThroughput(),
                    /* simultaneousP50= */ null));
          }
        }
      }
    }
    return ratios;
  }

  private static PairedBlocks pair(Map<Integer, PassOutcome> from, Map<Integer, PassOutcome> to) {
    PairedBlocks blocks = new PairedBlocks();
    from.forEach(
        (round, first) -> {
          PassOutcome second = to.get(round);
          if (second != null && first.writes().blocks().size() > 1) {
            blocks.add(first.writes().blocks(), second.writes().blocks());
          }
        });
    return blocks;
  }

  private Sweep.Result result(List<PassOutcome> rounds, Sweep.Operation operation) {
    Pass pass = rounds.get(0).pass();
    boolean open = pass.isOpen();
    List<Block> blocks = blocks(rounds, operation);
    Histogram total = Block.merge(blocks);
    Histogram late = Block.merge(rounds.stream().map(PassOutcome::late).toList());
    List<Histogram> byRound =
        rounds.stream()
            .map(round -> Block.merge(round.of(operation).blocks()))
            .filter(nanos -> nanos.getTotalCount() > 0)
            .toList();
    String name = name(pass, operation);
    return new Sweep.Result(
        pass.load(),
        pass.mode(),
        settings.connections(pass.load()),
        open ? settings.rate() : null,
        pass.delay(),
        pass.quorum(),
        pass.zones() > 1 ? pass.zones() : null,
        operation,
        total.getTotalCount(),
        rounds.stream().mapToLong(round -> round.of(operation).errors()).sum(),
        rounds.stream().mapToDouble(round -> round.of(operation).seconds()).sum(),
        open ? rounds.stream().allMatch(round -> Boolean.TRUE.equals(round.rateReached())) : null,
        open ? new Sweep.Late(late.getValueAtPercentile(99) / 1e3, late.getMaxValue() / 1e3) : null,
        Figures.latency(total, byRound, blocks),
        Figures.spectrum(total),
        rounds.size(),
        blocks.size(),
        open ? null : Confidence.ofThroughput(blocks),
        rounds.size() == settings.rounds() && rounds.stream().allMatch(PassOutcome::complete),
        SweepDirectory.histogramFile(name),
        name);
  }
}
