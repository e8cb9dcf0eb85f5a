package io.quorate.core.health;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.data.Disk;
import io.quorate.core.message.DiskSpeed;
import io.quorate.core.state.NodeState;
import io.quorate.core.state.PersistenceWaits;
import org.junit.jupiter.api.Test;

final class DiskMonitorTest {
  private static final long MILLI = 1_000_000;
  private static final long TICK_MILLIS = 20;

  private final ScriptedDisk disk = new ScriptedDisk();
  private final PersistenceWaits persistence = new PersistenceWaits(disk);
  private final DiskMonitor monitor;
  private long nowNanos;
  private boolean writeWaits;

  DiskMonitorTest() {
    NodeState state = new NodeState(1);
    state.attach(disk);
    monitor = new DiskMonitor(state, persistence, 2_000 * MILLI, 0);
  }

  private void run(long millis) {
    for (long left = millis; left > 0; left -= TICK_MILLIS) {
      nowNanos += TICK_MILLIS * MILLI;
      monitor.tick(writeWaits, nowNanos);
    }
  }

  private void fsync(long millis) {
    fsync(1, millis);
  }

  private void fsync(long bytes, long millis) {
    disk.position += bytes;
    run(millis);
    disk.persisted = disk.position;
    persistence.onPersisted(disk.position);
    run(TICK_MILLIS);
  }

  @Test
  void singleSlowFsyncCountsUntilTheNextOneHasEnded() {
    fsync(5_000);
    assertThat(monitor.speed()).isEqualTo(DiskSpeed.STALLING);
    assertThat(monitor.staysSlow()).isFalse();
    fsync(0);
    assertThat(monitor.speed()).isEqualTo(DiskSpeed.NORMAL);
  }

  @Test
  void diskThatIsSlowAgainAndAgainIsSlowInBetween() {
    for (int round = 0; round < 3; round++) {
      fsync(1_000);
      run(20_000);
      fsync(0);
    }
    assertThat(monitor.staysSlow()).isTrue();
    run(11_000);
    fsync(0);
    assertThat(monitor.speed()).isEqualTo(DiskSpeed.NORMAL);
  }

  @Test
  void diskThatStallsAgainAndAgainIsOnlySlowInBetween() {
    for (int round = 0; round < 2; round++) {
      fsync(3_000);
      assertThat(monitor.speed()).isEqualTo(DiskSpeed.STALLING);
      fsync(0);
    }
    assertThat(monitor.speed()).isEqualTo(DiskSpeed.SLOW);
  }

  @Test
  void rareSlowFsyncsAreNoSeries() {
    for (int round = 0; round < 5; round++) {
      fsync(3_000);
      assertThat(monitor.staysSlow()).isFalse();
      fsync(0);
      run(31_000);
    }
  }

  @Test
  void pauseOfTheProcessIsNoSlowFsync() {
    disk.position++;
    run(TICK_MILLIS);
    nowNanos += 60_000 * MILLI;
    run(TICK_MILLIS);
    assertThat(monitor.speed().isSlow()).isFalse();
  }

  @Test
  void waitForSpaceIsNoSlowFsync() {
    disk.full = true;
    fsync(5_000);
    assertThat(monitor.speed()).isEqualTo(DiskSpeed.NORMAL);
  }

  @Test
  void pausedLogStallsUntilItHasMoreCapacityEvenIfTheWriteGivesUp() {
    disk.freeBytes = 100;
    run(5_000);
    writeWaits = true;
    run(1_000);
    assertThat(monitor.speed()).isEqualTo(DiskSpeed.NORMAL);
    writeWaits = false;
    run(1_100);
    assertThat(monitor.speed()).isEqualTo(DiskSpeed.STALLING);
    assertThat(monitor.staysSlow()).isTrue();
    disk.freeBytes = 1_000;
    run(TICK_MILLIS);
    assertThat(monitor.speed()).isEqualTo(DiskSpeed.NORMAL);
  }

  @Test
  void capacityThatArrivesJustBeforeATickBeginsNoPause() {
    writeWaits = true;
    run(TICK_MILLIS);
    writeWaits = false;
    run(5_000);
    assertThat(monitor.isLogPaused()).isFalse();
  }

  @Test
  void writeThatWaitsBehindOneSlowFsyncIsNoPause() {
    disk.freeBytes = 0;
    writeWaits = true;
    fsync(5_000);
    assertThat(monitor.staysSlow()).isFalse();
  }

  @Test
  void saturatedDiskDoesNotStaySlow() {
    for (int round = 0; round < 10; round++) {
      fsync(8 << 20, 1_900);
      assertThat(monitor.speed()).isEqualTo(DiskSpeed.SLOW);
      assertThat(monitor.staysSlow()).isFalse();
    }
    fsync(0);
    assertThat(monitor.speed()).isEqualTo(DiskSpeed.NORMAL);
  }

  @Test
  void smallWriteBehindASnapshotIsNoSlowFsync() {
    for (int round = 0; round < 10; round++) {
      disk.position++;
      run(500);
      disk.backgroundBytes += 4 << 20;
      fsync(500);
      assertThat(monitor.staysSlow()).isFalse();
    }
  }

  @Test
  void noBacklogExcusesADiskOnWhichDefaultWritesTimeOut() {
    for (int round = 0; round < 3; round++) {
      fsync(1 << 30, 2_600);
    }
    assertThat(monitor.staysSlow()).isTrue();
  }

  @Test
  void fastSnapshotExcusesAPauseUntilWritesTimeOut() {
    disk.freeBytes = 0;
    writeWaits = true;
    for (int second = 1; second <= 7; second++) {
      run(980);
      disk.backgroundBytes += 50 << 20;
      assertThat(monitor.staysSlow()).isEqualTo(second == 7);
    }
  }

  private static final class ScriptedDisk extends Disk.None {
    long position;
    long persisted;
    long backgroundBytes;
    boolean full;
    long freeBytes = Long.MAX_VALUE;

    @Override
    public long unpersistedBytes() {
      return position() - persisted();
    }

    @Override
    public long freeBytes() {
      return freeBytes;
    }

    @Override
    public long position() {
      return position;
    }

    @Override
    public long persisted() {
      return persisted;
    }

    @Override
    public long backgroundBytesWritten() {
      return backgroundBytes;
    }

    @Override
    public boolean isFull() {
      return full;
    }
  }
}
