package io.quorate.loadgen.grader.verdict;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * How well a model explains the latencies of probes, as its wait plus a constant overhead plus
 * noise. The likelihood is Gaussian with a floor, so that a stall of the machine counts equally
 * against every model.
 */
record Fit(WaitModel model, double overheadMs, double noiseMs, double logLikelihood) {
  /** The standard deviations of the noise that are tried, as shares of the longest delay. */
  private static final double[] NOISES = {0.02, 0.05, 0.1, 0.2};

  private static final int OVERHEAD_STEPS = 50;

  /** The floor of the density, with the longest delay as the unit. */
  private static final double OUTLIER_DENSITY = 0.01;

  /** In standard deviations. */
  private static final double OUTLIER_DISTANCE = 3;

  /** In standard errors. */
  private static final double MAX_BIAS = 4;

  /** The most likely overhead, up to a limit, and noise. */
  static Fit of(WaitModel model, List<Probe> probes, double maxOverheadMs) {
    double unitMs = model.delays().maxMs();
    List<WaitModel.Wait> waits = waits(model, probes);
    List<Fit> fits = new ArrayList<>();
    for (int step = 0; step <= OVERHEAD_STEPS; step++) {
      double overheadMs = maxOverheadMs * step / OVERHEAD_STEPS;
      for (double noise : NOISES) {
        double sum = 0;
        for (int at = 0; at < probes.size(); at++) {
          WaitModel.Wait wait = waits.get(at);
          double variance = Math.pow(wait.deviationMs() / unitMs, 2) + noise * noise;
          double error = (probes.get(at).latencyMs() - overheadMs - wait.meanMs()) / unitMs;
          sum +=
              Math.log(
                  OUTLIER_DENSITY
                      + Math.exp(-error * error / (2 * variance))
                          / Math.sqrt(2 * Math.PI * variance));
        }
        fits.add(new Fit(model, overheadMs, noise * unitMs, sum));
      }
    }
    return Collections.max(fits, Comparator.comparingDouble(Fit::logLikelihood));
  }

  /** Whether no quorum is systematically off. The best of the models can still be wrong. */
  boolean isAdequate(List<Probe> probes) {
    return Probe.byQuorum(probes).values().stream()
        .allMatch(same -> Math.abs(bias(same)) <= MAX_BIAS * Math.sqrt(same.size()));
  }

  private double bias(List<Probe> probes) {
    List<WaitModel.Wait> waits = waits(model, probes);
    return IntStream.range(0, probes.size())
        .mapToDouble(
            at ->
                (probes.get(at).latencyMs() - overheadMs - waits.get(at).meanMs())
                    / Math.hypot(waits.get(at).deviationMs(), noiseMs))
        .map(distance -> Math.max(-OUTLIER_DISTANCE, Math.min(OUTLIER_DISTANCE, distance)))
        .sum();
  }

  /** The wait of each probe. While reads are slow, the machine is busy, and writes vary more. */
  private static List<WaitModel.Wait> waits(WaitModel model, List<Probe> probes) {
    Map<Integer, Double> usualMs = new HashMap<>();
    Probe.byQuorum(probes)
        .forEach((quorum, same) -> usualMs.put(quorum, Probe.median(same, Probe::readMs)));
    List<WaitModel.Wait> waits = new ArrayList<>();
    for (Probe probe : probes) {
      WaitModel.Wait wait = model.at(probe.quorum());
      double busyMs = probe.readMs() + usualMs.getOrDefault(probe.quorum(), 0.0);
      waits.add(new WaitModel.Wait(wait.meanMs(), Math.hypot(wait.deviationMs(), busyMs)));
    }
    return waits;
  }
}
