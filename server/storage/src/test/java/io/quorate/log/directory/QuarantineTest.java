package io.quorate.log.directory;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.log.Fsync;
import io.quorate.log.Log;
import io.quorate.log.LogProcess;
import io.quorate.log.LogSettings;
import io.quorate.log.storage.MemoryStorage;
import org.junit.jupiter.api.Test;

/** Setting a node's files aside, with a machine crash at every step. */
final class QuarantineTest {

  private static final int SEEDS = 20;

  private static LogProcess start(MemoryStorage storage, long incarnation) throws Exception {
    var settings = new LogSettings(Fsync.ALWAYS, 2048, 100_000);
    return LogProcess.start(storage, incarnation, settings);
  }

  private static MemoryStorage written() throws Exception {
    MemoryStorage storage = new MemoryStorage(1);
    LogProcess process = start(storage, 1);
    process.log.skipped(1);
    process.close();
    return storage;
  }

  @Test
  void startAfterACrashFindsAllFilesInPlaceOrAllSetAside() throws Exception {
    MemoryStorage original = written();
    for (int seed = 1; seed <= SEEDS; seed++) {
      boolean completed = false;
      for (int operations = 0; !completed; operations++) {
        MemoryStorage storage = original.copy(1000L * seed * seed + operations);
        storage.crashAfter(operations);
        try {
          Quarantine.setAside(storage);
          completed = true;
        } catch (MemoryStorage.SimulatedCrash expected) {
          // The next start has to cope.
        }
        storage.crash();
        boolean moved = DataDirectory.open(storage, 1, 2).incarnation() == 2;
        String run = "seed " + seed + ", crash after " + operations;
        assertThat(moved || !completed).as(run).isTrue();
        String prefix = moved ? "damaged-1/" : "";
        for (String file : original.list()) {
          assertThat(storage.bytes(prefix + file)).as(run).isEqualTo(original.bytes(file));
        }
      }
    }
  }

  @Test
  void repeatedDamageKeepsOnlyTheFirstFilesAndTheLatest() throws Exception {
    MemoryStorage storage = written();
    byte[] first = storage.bytes(DataDirectory.IDENTITY);
    for (int incarnation = 2; incarnation <= 12; incarnation++) {
      Quarantine.setAside(storage);
      start(storage, incarnation).close();
      assertThat(Quarantine.count(storage)).isLessThanOrEqualTo(2);
    }
    assertThat(storage.list()).contains("damaged-1", "damaged-11");
    assertThat(storage.bytes("damaged-1/identity")).isEqualTo(first);
  }

  @Test
  void earlierQuarantinesAndForeignFilesStayAndAreCountedUntilDeleted() throws Exception {
    MemoryStorage storage = written();
    storage.replace("cert.pem", new byte[1]);
    assertThat(Quarantine.setAside(storage)).isEqualTo("damaged-1");
    start(storage, 2).close();
    assertThat(Quarantine.setAside(storage)).isEqualTo("damaged-2");
    assertThat(storage.list()).containsExactly("cert.pem", "damaged-1", "damaged-2");

    Log log = start(storage, 3).log;
    assertThat(log.counts().damagedDirectories()).isEqualTo(2);
    storage.delete("damaged-1");
    assertThat(log.checkFiles()).isNull();
    assertThat(log.counts().damagedDirectories()).isEqualTo(1);
  }
}
