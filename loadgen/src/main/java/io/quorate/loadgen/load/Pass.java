package io.quorate.loadgen.load;

import io.quorate.charts.Sweep;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Locale;

/**
 * One pass of a sweep: a load on one quorum.
 *
 * @param delay {@code NONE}: without injected delay, as a baseline
 * @param round from 1
 */
public record Pass(Sweep.Load load, Sweep.Delay delay, int quorum, int round) {
  /**
   * All passes in their order. Every round goes through all quorums, every second round backwards,
   * so that a machine that becomes slower does not distort a single quorum. A baseline directly
   * follows the pass that it belongs to.
   *
   * @param loads of the passes with the cluster's own injected delay
   */
  public static List<Pass> all(
      Collection<Sweep.Load> loads, Collection<Integer> quorums, int rounds, boolean baseline) {
    List<Integer> order = new ArrayList<>(quorums);
    List<Pass> passes = new ArrayList<>();
    for (int round = 1; round <= rounds; round++) {
      for (int quorum : order) {
        for (Sweep.Load load : loads) {
          passes.add(new Pass(load, Sweep.Delay.INJECTED, quorum, round));
          if (baseline && isPredicted(load)) {
            passes.add(new Pass(load, Sweep.Delay.NONE, quorum, round));
          }
        }
      }
      Collections.reverse(order);
    }
    return passes;
  }

  /** Only loads with a prediction need a baseline: a loaded pass measures its own queues. */
  private static boolean isPredicted(Sweep.Load load) {
    return load != Sweep.Load.LOADED;
  }

  public boolean isOpen() {
    return load == Sweep.Load.OPEN;
  }

  public Sweep.Mode mode() {
    return isOpen() ? Sweep.Mode.OPEN : Sweep.Mode.CLOSED;
  }

  /** The name of the pass on the terminal. */
  public String label() {
    return "w="
        + quorum
        + " "
        + lowerCaseName(load)
        + (delay == Sweep.Delay.NONE ? " no delay" : "");
  }

  /** The name of the pass in files and tags, without the round. */
  public String name() {
    return lowerCaseName(load) + (delay == Sweep.Delay.NONE ? "-nolag" : "") + "-w" + quorum;
  }

  public static String lowerCaseName(Enum<?> constant) {
    return constant.name().toLowerCase(Locale.ROOT);
  }
}
