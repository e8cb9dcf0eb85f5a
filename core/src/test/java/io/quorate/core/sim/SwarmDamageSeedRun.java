package io.quorate.core.sim;

import io.quorate.mutant.SeedVariants;
import java.util.List;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;

/** As {@link DamageSeedRun}, for the mutants whose damage is too rare in the broad cluster. */
public final class SwarmDamageSeedRun
    implements LongFunction<@Nullable String>, SeedVariants.Supported {

  /** Called by reflection, because this class is loaded again for each mutant. */
  public SwarmDamageSeedRun() {}

  @Override
  public @Nullable String apply(long seed) {
    return SeedRun.run(seed, List.of(Scenario.SWARM_WITHOUT_RULES));
  }
}
