package io.quorate.loadgen.engine.sweep.plan;

import io.quorate.charts.EnumNames;
import io.quorate.charts.Sweep;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Random;

/**
 * One pass of a sweep: a load on one quorum.
 *
 * @param delay {@code NONE}: without injected delay, as a baseline
 * @param zones how many zones each write waits for
 * @param round from 1
 */
public record Pass(Sweep.Load load, Sweep.Delay delay, int quorum, int zones, int round) {
  /**
   * The passes of one load and round, by quorum, each followed by its baseline.
   *
   * @param baseline whether loads that have a prediction are also measured without delay
   * @param acrossZones whether each quorum is also measured with a second zone
   */
  public static List<Pass> of(
      Sweep.Load load,
      Collection<Integer> quorums,
      int round,
      boolean baseline,
      boolean acrossZones) {
    List<Pass> passes = new ArrayList<>();
    for (int quorum : quorums) {
      passes.add(new Pass(load, Sweep.Delay.INJECTED, quorum, 1, round));
      if (acrossZones) {
        passes.add(new Pass(load, Sweep.Delay.INJECTED, quorum, Sweep.ZONES, round));
      }
      if (baseline && isPredicted(load)) {
        passes.add(new Pass(load, Sweep.Delay.NONE, quorum, 1, round));
      }
    }
    return passes;
  }

  /**
   * The passes in a random order, for one block each. Those with the same delay stay together, so
   * that the delay changes rarely.
   */
  public static List<Pass> shuffled(List<Pass> passes, Random random) {
    List<Pass> order = new ArrayList<>(passes);
    Collections.shuffle(order, random);
    Sweep.Delay first = order.get(0).delay();
    order.sort(Comparator.comparing(pass -> pass.delay() != first));
    return order;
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
        + EnumNames.of(load)
        + (delay == Sweep.Delay.NONE ? " no delay" : "")
        + (zones > 1 ? " zones=" + zones : "");
  }

  /** The name of the pass in files and tags, without the round. */
  public String name() {
    return EnumNames.of(load)
        + (delay == Sweep.Delay.NONE ? "-nolag" : "")
        + "-w"
        + quorum
        + (zones > 1 ? "-zones" + zones : "");
  }
}
