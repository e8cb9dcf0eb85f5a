package io.quorate.core.sim;

import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;

/**
 * Runs one seed and returns which promise was broken, as a string so that it can cross class
 * loaders; null if none was. Any other failure is returned as its description, which names no
 * promise.
 */
public final class SeedRun implements LongFunction<@Nullable String> {

  /** Called by reflection, because this class is loaded again for each mutant. */
  public SeedRun() {}

  @Override
  public @Nullable String apply(long seed) {
    try {
      new Simulation(seed, new Tally(), false).run();
      return null;
    } catch (PromiseBroken broken) {
      return broken.promise().name();
    } catch (RuntimeException | AssertionError bug) {
      return bug.toString();
    }
  }
}
