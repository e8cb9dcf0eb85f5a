package io.quorate.core.sim;

import io.quorate.core.sim.world.Scenario;
import java.util.List;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;

/** As {@link SeedRun}, for the mutants that only an overloaded cluster shows. */
public final class OverloadSeedRun implements LongFunction<@Nullable String> {

  /** Called by reflection, because this class is loaded again for each mutant. */
  public OverloadSeedRun() {}

  @Override
  public @Nullable String apply(long seed) {
    return SeedRun.run(seed, List.of(Scenario.OVERLOAD));
  }
}
