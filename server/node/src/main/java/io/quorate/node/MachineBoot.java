package io.quorate.node;

import java.io.IOException;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The current boot of this machine, as Linux reports it: {@code /proc/sys/kernel/random/boot_id}, a
 * UUID, and {@code /proc/uptime}, whose first number is the seconds since the boot, including
 * sleep.
 *
 * @param id {@link #UNKNOWN} on other systems
 */
record MachineBoot(UUID id, @Nullable Path uptime) {

  static final UUID UNKNOWN = new UUID(0, 0);

  static MachineBoot current() {
    return of(Path.of("/proc"), System.nanoTime() / 1_000_000);
  }

  /**
   * @param minUptimeMillis a lower bound of the machine's uptime, from the monotonic clock. A lower
   *     uptime is that of a container, and does not belong to {@code boot_id}
   */
  static MachineBoot of(Path proc, long minUptimeMillis) {
    Path uptime = proc.resolve("uptime");
    try {
      UUID id = UUID.fromString(read(proc.resolve("sys/kernel/random/boot_id")));
      return upMillis(uptime) > Math.max(0, minUptimeMillis - 1_000)
          ? new MachineBoot(id, uptime)
          : new MachineBoot(UNKNOWN, null);
    } catch (IOException | IllegalArgumentException unavailable) {
      return new MachineBoot(UNKNOWN, null);
    }
  }

  /** Time since the boot; 0 if unknown. */
  long upMillis() {
    return uptime == null ? 0 : upMillis(uptime);
  }

  private static long upMillis(Path uptime) {
    try {
      return new BigDecimal(read(uptime).split(" ", 2)[0]).movePointRight(3).longValue();
    } catch (IOException | NumberFormatException unavailable) {
      return 0;
    }
  }

  private static String read(Path file) throws IOException {
    return Files.readString(file, StandardCharsets.US_ASCII).strip();
  }
}
