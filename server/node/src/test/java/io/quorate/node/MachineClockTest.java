package io.quorate.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.state.WallClock.Estimate;
import io.quorate.log.directory.DataDirectory;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** How a process recovers the cluster time that an earlier process stored. */
final class MachineClockTest {

  private static final long YEAR_MILLIS = 365L * 24 * 3_600 * 1_000;
  private static final long WALL_MILLIS = 50 * YEAR_MILLIS;

  @TempDir private Path temporary = Path.of("");

  private final long startNanos = System.nanoTime();
  private long wallMillis = WALL_MILLIS;

  @BeforeEach
  void start() throws IOException {
    Files.createDirectories(temporary.resolve("proc/sys/kernel/random"));
    boot(5);
  }

  /** Boots the machine, which has then been up for a thousand seconds. */
  private void boot(long bootId) throws IOException {
    write("sys/kernel/random/boot_id", new UUID(3, bootId) + "\n");
    write("uptime", "1000.25 3000.10\n");
  }

  private void write(String file, String text) throws IOException {
    Files.writeString(temporary.resolve("proc").resolve(file), text, StandardCharsets.US_ASCII);
  }

  private DataDirectory directory() throws Exception {
    return DataDirectory.open(temporary.resolve("data"), 1, 7);
  }

  private MachineClock clock(DataDirectory directory) {
    MachineBoot boot = MachineBoot.of(temporary.resolve("proc"), 0);
    return new MachineClock(directory, boot, () -> wallMillis, Runnable::run);
  }

  private void store(long clusterMillis, long aheadMillis) throws Exception {
    try (DataDirectory directory = directory()) {
      clock(directory).save(clusterMillis, aheadMillis, true);
    }
  }

  private Estimate known() throws Exception {
    try (DataDirectory directory = directory()) {
      return clock(directory).estimate(System.nanoTime());
    }
  }

  /** The fake wall clock is frozen while the monotonic clock runs, which adds to an offset. */
  private void assertAhead(Estimate known, long millis) {
    assertThat(known.aheadMillis()).isBetween(millis, millis + elapsedMillis());
  }

  private long elapsedMillis() {
    return TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNanos);
  }

  @Test
  void clusterTimeSurvivesAProcessRestartWhateverTheWallClock() throws Exception {
    store(WALL_MILLIS, 0);
    wallMillis += 7 * YEAR_MILLIS;
    write("uptime", "1060.25 3000.10\n");
    Estimate known = known();
    assertThat(known.certain()).isTrue();
    assertAhead(known, 60_000 - 7 * YEAR_MILLIS);
  }

  @Test
  void wallClockMeasuresHowLongARebootTook() throws Exception {
    store(WALL_MILLIS - YEAR_MILLIS, -YEAR_MILLIS);
    boot(6);
    wallMillis += 3_600_000;
    assertThat(known()).isEqualTo(new Estimate(-YEAR_MILLIS, false));
  }

  @Test
  void wallClockCorrectedDuringARebootExpiresNothingEarly() throws Exception {
    wallMillis -= 3 * YEAR_MILLIS;
    store(WALL_MILLIS, 3 * YEAR_MILLIS);
    boot(6);
    wallMillis = WALL_MILLIS + 3_600_000;
    assertThat(known()).isEqualTo(new Estimate(0, false));
    wallMillis -= 3 * YEAR_MILLIS;
    assertThat(known()).isEqualTo(new Estimate(3 * YEAR_MILLIS, false));
  }

  @Test
  void containerUptimeIsNotMistakenForMachineUptime() {
    Path proc = temporary.resolve("proc");
    assertThat(MachineBoot.of(proc, 900_000).id()).isNotEqualTo(MachineBoot.UNKNOWN);
    assertThat(MachineBoot.of(proc, 90_000_000))
        .isEqualTo(new MachineBoot(MachineBoot.UNKNOWN, null));
  }

  /** The wall clock has no battery, or was years ahead until the machine stopped. */
  @Test
  void clusterTimeDoesNotGoBackWithTheWallClock() throws Exception {
    store(WALL_MILLIS, 0);
    boot(6);
    wallMillis = 0;
    Estimate known = known();
    assertThat(known.certain()).isFalse();
    assertAhead(known, WALL_MILLIS);
  }

  @Test
  void machineWithoutUptimeReliesOnItsWallClock() throws Exception {
    Files.delete(temporary.resolve("proc/uptime"));
    store(WALL_MILLIS, 0);
    wallMillis += YEAR_MILLIS;
    assertThat(known()).isEqualTo(new Estimate(0, false));
  }

  @Test
  void offsetAndReadLeaseDoNotOverwriteEachOther() throws Exception {
    store(WALL_MILLIS - YEAR_MILLIS, -YEAR_MILLIS);
    try (DataDirectory directory = directory()) {
      directory.storeReadLease(77);
      assertThat(directory.clockOffsetMillis()).isEqualTo(-YEAR_MILLIS);
    }
    store(WALL_MILLIS, 0);
    try (DataDirectory directory = directory()) {
      assertThat(directory.readLeaseNanos()).isEqualTo(77);
    }
  }

  @Test
  void offsetIsStoredOnceAValueHasHadATimeToLive() throws Exception {
    try (DataDirectory directory = directory()) {
      MachineClock clock = clock(directory);
      clock.save(WALL_MILLIS - YEAR_MILLIS, -YEAR_MILLIS, false);
      assertThat(directory.clockOffsetMillis()).isZero();
      clock.save(WALL_MILLIS - YEAR_MILLIS, -YEAR_MILLIS, true);
      assertThat(directory.clockOffsetMillis()).isEqualTo(-YEAR_MILLIS);
      clock.save(WALL_MILLIS - YEAR_MILLIS, -YEAR_MILLIS, false);
      assertThat(directory.clockOffsetMillis()).isEqualTo(-YEAR_MILLIS);
    }
  }

  @Test
  void corruptedClockFileIsIgnored() throws Exception {
    store(WALL_MILLIS, 0);
    Files.write(temporary.resolve("data/clock"), new byte[44]);
    assertThat(known()).isEqualTo(new Estimate(0, false));
  }

  @Test
  void wallClockIsReportedForTheRequestedMoment() throws Exception {
    try (DataDirectory directory = directory()) {
      long earlierNanos = System.nanoTime() - 3_600_000_000_000L;
      assertThat(clock(directory).millis(earlierNanos))
          .isBetween(WALL_MILLIS - 3_600_000 - elapsedMillis(), WALL_MILLIS - 3_600_000);
    }
  }
}
