package io.quorate.log;

import java.io.IOException;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;

/** As {@link LogSeedRun}, for a {@link SmallDiskSimulation}. */
public final class SmallDiskSeedRun implements LongFunction<@Nullable String> {

  /** Called by reflection, as each mutant loads its own copy of this class. */
  public SmallDiskSeedRun() {}

  @Override
  public @Nullable String apply(long seed) {
    try {
      new SmallDiskSimulation(seed, new LogTally()).run();
      return null;
    } catch (LogInvariantViolation broken) {
      return broken.promise().name();
    } catch (IOException | RuntimeException | AssertionError bug) {
      return bug.toString();
    }
  }
}
