package io.quorate.loadgen.grader.verdict;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;

/**
 * A confirmed write to an idle store, and a read of every node right after it.
 *
 * @param readMs how long those reads took together, which shows the store's overhead
 * @param having how many followers had the value
 * @param lacking the followers that responded without the value; one that could not be read counts
 *     as neither
 * @param response the leader's response to the write
 */
public record Probe(
    int quorum,
    String key,
    double latencyMs,
    double readMs,
    int having,
    List<String> lacking,
    String response) {

  /** Whether too few followers had the write, even if all that could not be read had it. */
  boolean isShort(int followers) {
    return leavesShort(lacking, followers, quorum);
  }

  /** Whether the followers that lack a write leave too few others for its quorum. */
  public static boolean leavesShort(List<?> lacking, int followers, int quorum) {
    return followers - lacking.size() < quorum;
  }

  Probe fasterBy(double ms) {
    return new Probe(quorum, key, latencyMs - ms, readMs, having, lacking, response);
  }

  Probe withReadMs(double ms) {
    return new Probe(quorum, key, latencyMs, ms, having, lacking, response);
  }

  boolean readAll(int followers) {
    return having + lacking.size() == followers;
  }

  public static Map<Integer, List<Probe>> byQuorum(List<Probe> probes) {
    return probes.stream()
        .collect(Collectors.groupingBy(Probe::quorum, TreeMap::new, Collectors.toList()));
  }

  static double meanMs(List<Probe> probes) {
    return probes.stream().mapToDouble(Probe::latencyMs).average().orElseThrow();
  }

  static double median(List<Probe> probes, ToDoubleFunction<Probe> figure) {
    return quantile(probes, figure, 0.5);
  }

  static double quantile(List<Probe> probes, ToDoubleFunction<Probe> figure, double share) {
    return probes.stream().mapToDouble(figure).sorted().toArray()[(int) (probes.size() * share)];
  }
}
