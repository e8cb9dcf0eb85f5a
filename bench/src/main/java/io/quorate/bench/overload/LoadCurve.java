package io.quorate.bench.overload;

import java.util.List;
import java.util.Map;

/**
 * What one system served in one round of a scenario. Rates are confirmed writes per second.
 *
 * @param scenario its title
 * @param capacity the rate in a closed loop, of which the offered rates are multiples
 * @param beforeMillis the mean latency of one client before the overload
 * @param afterMillis the same, five seconds after the overload
 * @param leaderStayed whether the same server led in the same epoch or term at the end
 */
public record LoadCurve(
    String scenario,
    String system,
    double capacity,
    List<Step> steps,
    double beforeMillis,
    double afterMillis,
    boolean leaderStayed) {

  /**
   * One offered rate.
   *
   * @param factor the offered rate, divided by the capacity
   * @param failures how many attempts failed, by their status
   */
  public record Step(int factor, double served, Map<String, Long> failures) {}

  /** Whether no write was confirmed after the overload, for as long as the probe waited. */
  boolean isStalled() {
    return afterMillis >= (double) Overload.PROBE_LIMIT.toMillis();
  }

  double peak() {
    return steps.stream().mapToDouble(Step::served).reduce(capacity, Math::max);
  }

  /**
   * The lowest rate of any step, as a share of the peak, or of the offered rate if that is less.
   */
  double lowestShare() {
    return steps.stream()
        .mapToDouble(step -> step.served() / Math.min(peak(), step.factor() * capacity))
        .min()
        .orElseThrow();
  }
}
