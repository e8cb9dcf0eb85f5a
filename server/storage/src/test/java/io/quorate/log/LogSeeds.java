package io.quorate.log;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** Runs the seeds that {@code quorate.logSeed} or {@code quorate.logSeeds} selects. */
final class LogSeeds {

  /** Runs one seed. */
  interface Simulation {
    void run(long seed, LogTally tally) throws IOException;
  }

  private LogSeeds() {}

  /**
   * @param events each must occur in some seed, unless only one is selected
   */
  static void assertAllHold(long defaultSeeds, Simulation simulation, List<String> events) {
    Long only = Long.getLong("quorate.logSeed");
    long last = only == null ? Long.getLong("quorate.logSeeds", defaultSeeds) : only;
    LogTally tally = new LogTally();
    List<String> failures = new ArrayList<>();
    for (long seed = only == null ? 1 : only; seed <= last; seed++) {
      try {
        simulation.run(seed, tally);
      } catch (IOException | RuntimeException | AssertionError failure) {
        if (only != null) {
          failure.printStackTrace();
        }
        failures.add("seed " + seed + ": " + failure);
      }
    }
    System.out.println(tally);
    assertThat(failures).isEmpty();
    if (only == null) {
      for (String event : events) {
        assertThat(tally.of(event)).as(event).isPositive();
      }
    }
  }
}
