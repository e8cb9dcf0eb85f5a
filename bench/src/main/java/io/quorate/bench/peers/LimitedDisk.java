package io.quorate.bench.peers;

import io.quorate.bench.tools.Bench;
import io.quorate.command.CommandException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;

/**
 * Builds limited-disk.c, which slows a program's disk down. Each method returns the words to put
 * before a command, and fails without a C compiler. The words need Linux 5.19 or newer.
 */
public final class LimitedDisk {
  private static final String SOURCE = "limited-disk.c";
  private static final Duration LIMIT = Duration.ofMinutes(1);

  private LimitedDisk() {}

  /** All writes to files share this bandwidth. */
  public static List<String> withBandwidth(Bench bench, long bytesPerSecond)
      throws CommandException {
    return List.of(build(bench), Long.toString(bytesPerSecond), "0");
  }

  /** Each fsync takes this much longer. */
  public static List<String> withFsyncDelay(Bench bench, Duration delay) throws CommandException {
    return List.of(build(bench), "0", Long.toString(delay.toMillis()));
  }

  private static String build(Bench bench) throws CommandException {
    Path source = bench.scratch().resolve(SOURCE);
    String program = bench.scratch().resolve("limited-disk").toAbsolutePath().toString();
    try (InputStream text = LimitedDisk.class.getResourceAsStream(SOURCE)) {
      Files.write(source, Objects.requireNonNull(text).readAllBytes());
    } catch (IOException failed) {
      throw CommandException.failed("cannot write " + source + ": " + failed);
    }
    bench.run("cc", List.of("cc", "-pthread", "-o", program, source.toString()), LIMIT);
    return program;
  }
}
