package io.quorate.it.support.process;

import io.quorate.it.support.cluster.ClusterPlan;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Map;

/**
 * Shifts the wall clock of one process, through a preloaded library. The test is skipped unless it
 * runs on Linux with a C compiler.
 */
public final class FakeWallClock {

  private final Path library;
  private final Path ahead;

  private FakeWallClock(Path library, Path ahead) {
    this.library = library;
    this.ahead = ahead;
  }

  /**
   * Builds the library that shifts the wall clock of a process.
   *
   * @param directory where the library is built
   */
  public static FakeWallClock create(Path directory) {
    Path library = PreloadedLibrary.build("wall-clock", directory);
    return new FakeWallClock(library, library.resolveSibling("wall-clock.ahead"));
  }

  /** From now on the clock is this many seconds ahead of the machine's. */
  public void set(long aheadSeconds) {
    try {
      Path next = ahead.resolveSibling("wall-clock.next");
      Files.writeString(next, Long.toString(aheadSeconds), StandardCharsets.US_ASCII);
      Files.move(next, ahead, StandardCopyOption.ATOMIC_MOVE);
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
  }

  /** The variables that give a process this clock. */
  public Map<String, String> variables() {
    return Map.of("LD_PRELOAD", library.toString(), "WALL_CLOCK", ahead.toString());
  }

  /** The same plan, with this clock for the configured leader. */
  public ClusterPlan applyToLeader(ClusterPlan plan) {
    ClusterPlan shifted = plan;
    for (Map.Entry<String, String> variable : variables().entrySet()) {
      shifted = shifted.with(variable.getKey(), variable.getValue());
    }
    return shifted;
  }
}
