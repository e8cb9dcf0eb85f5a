package io.quorate.core.sim;

import io.quorate.core.sim.world.Scenario;
import io.quorate.mutant.SeedVariants;
import java.util.List;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;

/** As {@link SeedRun}, for the mutants that the checks of the damage must catch by themselves. */
public final class DamageSeedRun implements LongFunction<@Nullable String>, SeedVariants.Supported {

  /** Called by reflection, because this class is loaded again for each mutant. */
  public DamageSeedRun() {}

  @Override
  public @Nullable String apply(long seed) {
    return SeedRun.run(seed, List.of(Scenario.BROAD_WITHOUT_RULES));
  }
}
