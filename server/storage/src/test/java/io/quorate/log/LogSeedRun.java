package io.quorate.log;

import java.io.IOException;
import java.util.Random;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;

/**
 * Runs one seed and returns which promise was broken, or null. The result is a string, because the
 * mutants have their own class loaders.
 */
public final class LogSeedRun implements LongFunction<@Nullable String> {

  /** Called by reflection, as each mutant loads its own copy of this class. */
  public LogSeedRun() {}

  @Override
  public @Nullable String apply(long seed) {
    try {
      new LogSimulation(seed, new LogTally()).run();
      Random random = new Random(seed);
      new SnapshotCrash(seed)
          .run(
              random.nextBoolean(),
              random.nextInt(SnapshotCrash.OPERATIONS),
              random.nextInt(SnapshotCrash.OPERATIONS));
      return null;
    } catch (LogInvariantViolation broken) {
      return broken.promise().name();
    } catch (IOException | RuntimeException | AssertionError bug) {
      return bug.toString();
    }
  }
}
