package io.quorate.core.sim;

import io.quorate.core.sim.checks.InvariantViolation;
import io.quorate.core.sim.world.EventCounts;
import io.quorate.core.sim.world.Scenario;
import io.quorate.mutant.SeedVariants;
import java.util.List;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;

/**
 * Runs one seed and returns the name of the violated invariant, or null. The result is a string so
 * that it can cross class loaders. Any other failure is returned as its description.
 */
public final class SeedRun implements LongFunction<@Nullable String>, SeedVariants.Supported {

  /** Called by reflection, because this class is loaded again for each mutant. */
  public SeedRun() {}

  @Override
  public @Nullable String apply(long seed) {
    return run(seed, Scenario.OF_EACH_SEED);
  }

  static @Nullable String run(long seed, List<Scenario> scenarios) {
    try {
      scenarios.forEach(scenario -> Simulation.run(seed, scenario, new EventCounts(), false));
      return null;
    } catch (InvariantViolation violation) {
      return violation.invariant().name();
    } catch (RuntimeException | AssertionError bug) {
      return bug.toString();
    }
  }
}
