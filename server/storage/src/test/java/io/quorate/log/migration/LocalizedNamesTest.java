package io.quorate.log.migration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.core.data.Key;
import io.quorate.core.data.Mutation;
import io.quorate.log.Fsync;
import io.quorate.log.History;
import io.quorate.log.LogProcess;
import io.quorate.log.LogSettings;
import io.quorate.log.LogTally;
import io.quorate.log.offline.Verify;
import io.quorate.log.segment.GroupFormat;
import io.quorate.log.segment.SegmentFormat;
import io.quorate.log.storage.CorruptionException;
import io.quorate.log.storage.MemoryStorage;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Directories whose file names have localized digits. */
final class LocalizedNamesTest {

  private static final LogSettings SETTINGS = new LogSettings(Fsync.ALWAYS, 2048, 100);

  private long version;

  private static LogProcess start(MemoryStorage storage) throws Exception {
    return LogProcess.start(storage, 5, SETTINGS);
  }

  /** A log with some segments, a snapshot, and more segments. */
  private MemoryStorage written() throws Exception {
    MemoryStorage storage = new MemoryStorage(1);
    LogProcess process = start(storage);
    History history = new History();
    LogTally tally = new LogTally();
    for (int count = 1; count <= 90; count++) {
      version++;
      Mutation mutation = new Mutation(Key.of("key" + version % 37), new byte[50], 1, version);
      process.append(history, journal -> journal.stored(mutation));
      process.drain();
      while (count == 40 && tally.of("snapshots done") == 0) {
        process.snapshot(tally);
      }
    }
    process.close();
    storage.kill();
    return storage;
  }

  static String inDigits(String file, char zero) {
    StringBuilder name = new StringBuilder();
    file.chars()
        .map(each -> each >= '0' && each <= '9' ? each - '0' + zero : each)
        .forEach(each -> name.append((char) each));
    return name.toString();
  }

  private static MemoryStorage named(MemoryStorage storage, char zero) {
    MemoryStorage named = new MemoryStorage(0);
    storage.list().forEach(file -> named.replace(inDigits(file, zero), storage.bytes(file)));
    return named;
  }

  @ParameterizedTest
  @ValueSource(chars = {'٠', '۰', '০', '०', '၀', '༠', '᱐'})
  void filesNamedInLocalizedDigitsAreReadAndRenamed(char zero) throws Exception {
    MemoryStorage canonical = written();
    MemoryStorage storage = named(canonical, zero);
    assertThat(storage.list())
        .doesNotContainAnyElementsOf(files(canonical))
        .hasSameSizeAs(canonical.list());
    var before = storage.fingerprint();
    assertThat(Verify.directory(storage)).isEqualTo(Verify.directory(canonical));
    assertThat(storage.fingerprint()).isEqualTo(before);
    LogProcess process = start(storage);
    assertThat(process.state.toString()).isEqualTo(start(canonical).state.toString());
    assertThat(process.state.lastVersion()).isEqualTo(version);
    assertThat(storage.list()).containsExactlyInAnyOrderElementsOf(canonical.list());
  }

  private static List<String> files(MemoryStorage storage) {
    return storage.list().stream().filter(file -> file.contains("-")).toList();
  }

  @Test
  void interruptedRenamingIsResumed() throws Exception {
    MemoryStorage canonical = written();
    String expected = start(canonical.copy()).state.toString();
    int crashes = 0;
    for (int seed = 0; seed < 20; seed++) {
      for (int operations = 0; operations < 20; operations++) {
        MemoryStorage storage = named(canonical, '٠').copy(seed);
        storage.crashAfter(operations);
        try {
          start(storage);
        } catch (MemoryStorage.SimulatedCrash expectedOnce) {
          crashes++;
        }
        storage.killOrCrash(seed);
        assertThat(start(storage).state.toString())
            .as("seed %d, %d", seed, operations)
            .isEqualTo(expected);
        assertThat(storage.list()).noneMatch(file -> !LocalizedNames.canonical(file).equals(file));
      }
    }
    assertThat(crashes).isGreaterThan(100);
  }

  @Test
  void damagedLogIsRefusedAndNotMistakenForSeveralLogs() throws Exception {
    MemoryStorage canonical = written();
    List<String> segments =
        files(canonical).stream().filter(SegmentFormat::isName).sorted().toList();
    assertThat(segments).hasSizeGreaterThan(3);
    byte[] bytes = canonical.bytes(segments.get(1));
    bytes[SegmentFormat.HEADER_BYTES + GroupFormat.HEADER_BYTES + 9]++;
    canonical.replace(segments.get(1), bytes);
    canonical.delete("seal"); // release 0.1 writes none
    for (char zero : new char[] {'0', '٠'}) {
      MemoryStorage storage = named(canonical, zero);
      assertThatThrownBy(() -> start(storage))
          .isInstanceOf(CorruptionException.class)
          .hasMessageContaining(segments.get(1));
      assertThat(storage.list())
          .hasSameSizeAs(canonical.list())
          .noneMatch(f -> f.contains("unread"));
    }
  }
}
