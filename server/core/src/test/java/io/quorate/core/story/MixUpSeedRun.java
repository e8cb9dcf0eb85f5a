package io.quorate.core.story;

import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;

/** Runs one seed and returns the name of the violated invariant, or null. */
public final class MixUpSeedRun implements LongFunction<@Nullable String> {

  /** Called by reflection, because this class is loaded again for each mutant. */
  public MixUpSeedRun() {}

  @Override
  public @Nullable String apply(long seed) {
    try {
      new MixUpSimulation(seed).run();
      return null;
    } catch (MixUpOracle.Violation violation) {
      return violation.invariant.name();
    } catch (ReflectiveOperationException | RuntimeException | AssertionError bug) {
      return bug.toString();
    }
  }
}
