package io.quorate.it.support.process;

import io.quorate.it.support.cluster.ClusterPlan;
import io.quorate.it.support.util.Command;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Objects;
import org.opentest4j.TestAbortedException;

/**
 * Shifts the wall clock of the leader's process only, through a preloaded library. The test is
 * skipped unless it runs on Linux with a C compiler.
 */
public final class FakeWallClock {

  private static final String SOURCE = "/wall-clock.c";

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
    Path source = directory.resolve("wall-clock.c").toAbsolutePath();
    Path library = source.resolveSibling("wall-clock.so");
    try (InputStream text = FakeWallClock.class.getResourceAsStream(SOURCE)) {
      Files.write(source, Objects.requireNonNull(text).readAllBytes());
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
    boolean linux = System.getProperty("os.name").equals("Linux");
    if (!linux || !compiles(source, library)) {
      String line = "the test that sets wall clocks is skipped: it needs Linux and a C compiler";
      System.out.println(line);
      throw new TestAbortedException(line);
    }
    return new FakeWallClock(library, source.resolveSibling("wall-clock.ahead"));
  }

  private static boolean compiles(Path source, Path library) {
    List<String> command =
        List.of("cc", "-shared", "-fPIC", "-o", library.toString(), source.toString());
    return Command.succeeds(new ProcessBuilder("cc", "--version"))
        && Command.run(new ProcessBuilder(command).redirectError(Redirect.INHERIT)).status() == 0;
  }

  /** From now on the clock is this many seconds ahead of the machine's. */
  public void set(long aheadSeconds) {
    try {
      Path next = ahead.resolveSibling("wall-clock.next");
      Files.writeString(next, Long.toString(aheadSeconds), StandardCharsets.US_ASCII);
      Files.move(next, ahead, StandardCopyOption.REPLACE_EXISTING);
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
  }

  /** The same plan, with this clock for the configured leader. */
  public ClusterPlan applyToLeader(ClusterPlan plan) {
    return plan.with("LD_PRELOAD", library.toString()).with("WALL_CLOCK", ahead.toString());
  }
}
