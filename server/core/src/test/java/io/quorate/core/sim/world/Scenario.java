package io.quorate.core.sim.world;

import io.quorate.core.sim.checks.rules.Rules;
import io.quorate.core.sim.faults.Reactions;
import java.util.List;

/** The clusters that one seed simulates, and what is checked in them. */
public enum Scenario {
  /** All kinds of fault at once, under many writes, and then one of the last phases. */
  BROAD,

  /**
   * The same run as {@link #BROAD}, without the {@link Rules}. A mutant that breaks a rule goes on
   * to do its damage, which shows that the checks of the damage work.
   */
  BROAD_WITHOUT_RULES,

  /**
   * A few kinds of fault at a high rate, as in swarm testing, and {@link Reactions}. Writes are
   * fewer, so that they do not soon replace what a fault has left behind.
   */
  SWARM,

  /** No fault, but machines of limited {@link Capacity}, and as much load as that or more. */
  OVERLOAD;

  /** The clusters with faults that a seed runs, in this order. */
  public static final List<Scenario> OF_EACH_SEED = List.of(SWARM, BROAD);

  public boolean isSwarm() {
    return this == SWARM;
  }

  public boolean checksRules() {
    return this == SWARM || this == BROAD;
  }
}
