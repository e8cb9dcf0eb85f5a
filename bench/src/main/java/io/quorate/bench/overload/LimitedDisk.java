package io.quorate.bench.overload;

import io.quorate.bench.tools.Bench;
import io.quorate.command.CommandException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;

/** Builds limited-disk.c, which limits the bandwidth of a program's writes to files. */
final class LimitedDisk {
  private static final String SOURCE = "limited-disk.c";
  private static final Duration LIMIT = Duration.ofMinutes(1);

  private LimitedDisk() {}

  /**
   * Returns the words to put before a command.
   *
   * @throws CommandException without a C compiler, or if the kernel is not Linux 5.19 or newer
   */
  static List<String> launcher(Bench bench, long bytesPerSecond) throws CommandException {
    Path source = bench.scratch().resolve(SOURCE);
    String program = bench.scratch().resolve("limited-disk").toAbsolutePath().toString();
    try (InputStream text = LimitedDisk.class.getResourceAsStream(SOURCE)) {
      Files.write(source, Objects.requireNonNull(text).readAllBytes());
    } catch (IOException failed) {
      throw CommandException.failed("cannot write " + source + ": " + failed);
    }
    bench.run("cc", List.of("cc", "-pthread", "-o", program, source.toString()), LIMIT);
    return List.of(program, Long.toString(bytesPerSecond));
  }
}
