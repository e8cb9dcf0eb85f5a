package io.quorate.log.migration;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.data.EpochState;
import io.quorate.core.data.Key;
import io.quorate.core.data.Leadership;
import io.quorate.core.data.Mutation;
import io.quorate.core.state.NodeState;
import io.quorate.log.Fsync;
import io.quorate.log.Log;
import io.quorate.log.LogProcess;
import io.quorate.log.LogSettings;
import io.quorate.log.SnapshotTask;
import io.quorate.log.directory.DataDirectory;
import io.quorate.log.offline.Verify;
import io.quorate.log.recovery.ReadProgress;
import io.quorate.log.segment.GroupFormat;
import io.quorate.log.segment.SegmentFormat;
import io.quorate.log.storage.MemoryStorage;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Directories with several logs, because starts in different locales each began their own. */
final class LogMergerTest {

  private static final LogSettings SETTINGS = new LogSettings(Fsync.ALWAYS, 2048, 100_000);
  private static final Leadership FIRST = new Leadership(1, 11);
  private static final Leadership SECOND = new Leadership(1, 12);

  private static Log open(MemoryStorage storage, NodeState state) throws Exception {
    LogProcess process = new LogProcess(DataDirectory.open(storage, 1, 5), SETTINGS, () -> 0);
    process.log.replay(state.replay(), new ReadProgress());
    state.attach(process.log);
    return process.log;
  }

  /**
   * The data directory of a node in this leadership, with these writes: alternating keys and
   * values.
   */
  private static MemoryStorage written(Leadership leadership, boolean own, String... writes)
      throws Exception {
    MemoryStorage storage = new MemoryStorage(1);
    Log log = open(storage, new NodeState(1));
    log.voted(leadership);
    log.entered(new EpochState(leadership, 0, own, false, List.of()));
    for (int i = 0; i < writes.length; i += 2) {
      byte[] value =
          writes[i + 1].isEmpty() ? null : writes[i + 1].getBytes(StandardCharsets.UTF_8);
      log.stored(new Mutation(Key.of(writes[i]), value, leadership.epoch(), i / 2 + 1));
    }
    log.tombstonesCollected(writes.length / 2);
    log.close();
    storage.kill();
    return storage;
  }

  /** One directory with both logs, the second one written later. */
  private static MemoryStorage together(
      MemoryStorage first, char firstZero, MemoryStorage second, char secondZero) {
    MemoryStorage together = new MemoryStorage(1);
    put(first, firstZero, together);
    put(second, secondZero, together);
    return together;
  }

  private static void put(MemoryStorage from, char zero, MemoryStorage into) {
    for (String file : from.list()) {
      into.replace(LocalizedNamesTest.inDigits(file, zero), from.bytes(file));
    }
  }

  private static Map<String, String> contents(MemoryStorage storage) throws Exception {
    NodeState state = new NodeState(1);
    open(storage, state).close();
    storage.kill();
    Map<String, String> contents = new TreeMap<>();
    state
        .store()
        .entries()
        .forEach(
            entry -> {
              byte[] value = entry.getValue().value();
              if (value != null) {
                contents.put(entry.getKey().toString(), new String(value, StandardCharsets.UTF_8));
              }
            });
    assertThat(storage.list()).allMatch(file -> LocalizedNames.canonical(file).equals(file));
    return contents;
  }

  @Test
  void logsOfANodeThatLedAreMergedWithTheNewestValueOfEachKey() throws Exception {
    MemoryStorage arabic = written(FIRST, true, "a", "1", "both", "old", "gone", "there");
    MemoryStorage english = written(SECOND, true, "both", "new", "b", "2", "gone", "");
    Map<String, String> all = Map.of("a", "1", "b", "2", "both", "new");
    MemoryStorage storage = together(arabic, '٠', english, '0');
    var before = storage.fingerprint();
    assertThat(Verify.directory(storage)).contains("version 3");
    assertThat(storage.fingerprint()).isEqualTo(before);
    assertThat(contents(storage)).isEqualTo(all);
    assertThat(contents(storage)).as("at a second start").isEqualTo(all);
    assertThat(contents(together(arabic, '٠', english, '۰'))).isEqualTo(all);
    assertThat(contents(together(english, '0', arabic, '٠')))
        .isEqualTo(Map.of("a", "1", "b", "2", "both", "old", "gone", "there"));
  }

  @Test
  void longerLogOfTheSameLeadershipWins() throws Exception {
    MemoryStorage longer = written(FIRST, false, "a", "1", "b", "2", "a", "");
    MemoryStorage shorter = written(FIRST, false, "a", "1", "b", "2");
    assertThat(contents(together(longer, '٠', shorter, '0'))).isEqualTo(Map.of("b", "2"));
    assertThat(contents(together(shorter, '٠', longer, '0'))).isEqualTo(Map.of("b", "2"));
  }

  @Test
  void followersLogOfAnotherLeadershipIsNotMerged() throws Exception {
    MemoryStorage left = written(FIRST, false, "a", "1");
    MemoryStorage followed = written(SECOND, false, "b", "2");
    assertThat(contents(together(left, '٠', followed, '0'))).isEqualTo(Map.of("b", "2"));
  }

  @Test
  void mergeKilledAnywhereIsRepeated() throws Exception {
    MemoryStorage arabic = written(FIRST, true, "a", "1");
    MemoryStorage english = written(SECOND, true, "b", "2");
    int crashes = 0;
    for (int seed = 0; seed < 20; seed++) {
      for (int operations = 0; operations < 30; operations++) {
        MemoryStorage storage = together(arabic, '٠', english, '0').copy(seed);
        storage.crashAfter(operations);
        try {
          open(storage, new NodeState(1));
        } catch (MemoryStorage.SimulatedCrash asPlanned) {
          crashes++;
        }
        storage.killOrCrash(seed);
        assertThat(Verify.directory(storage)).contains("a clean end");
        assertThat(contents(storage))
            .as("seed %d, %d operations", seed, operations)
            .isEqualTo(Map.of("a", "1", "b", "2"));
      }
    }
    assertThat(crashes).isGreaterThan(100);
  }

  /** The data of a node that led itself and wrote that many keys, in several segments. */
  private static MemoryStorage large(Leadership leadership, String prefix, int keys)
      throws Exception {
    String[] writes = new String[2 * keys];
    for (int i = 0; i < keys; i++) {
      writes[2 * i] = prefix + i;
      writes[2 * i + 1] = "v".repeat(400);
    }
    return written(leadership, true, writes);
  }

  /** Continues this log with a snapshot and that many more keys. */
  private static void snapshot(MemoryStorage storage, String prefix, int keys) throws Exception {
    NodeState state = new NodeState(1);
    Log log = open(storage, state);
    SnapshotTask run = log.beginSnapshot(state.head(), state.store());
    for (var step = run.step(); step != SnapshotTask.Step.DONE; step = run.step()) {
      switch (step) {
        case WAITS_FOR_END_OF_LOG -> run.captureLogEnd();
        case WAITS_FOR_LOG -> log.drain();
        case MORE -> {}
        case DONE, ABORTED -> throw new AssertionError(step);
      }
    }
    long version = state.appliedVersion();
    for (int i = 0; i < keys; i++) {
      byte[] value = "v".repeat(400).getBytes(StandardCharsets.UTF_8);
      log.stored(new Mutation(Key.of(prefix + i), value, 1, ++version));
    }
    log.close();
    storage.kill();
  }

  private static List<String> setAside(MemoryStorage storage) {
    return storage.list().stream().filter(file -> file.startsWith("unread-")).toList();
  }

  @Test
  void leftoverSegmentsOfAnEarlierStartAreSetAside() throws Exception {
    MemoryStorage first = large(FIRST, "a", 20);
    MemoryStorage storage = together(first, '٠', written(SECOND, true, "b", "2"), '٠');
    assertThat(Verify.directory(storage)).contains("version 1,").contains("earlier starts");
    assertThat(contents(storage)).isEqualTo(Map.of("b", "2"));
    assertThat(contents(storage)).as("at a second start").isEqualTo(Map.of("b", "2"));
    assertThat(setAside(storage))
        .contains("unread-segment-0000000003", "unread-segment-0000000004");
    assertThat(storage.bytes("unread-segment-0000000003"))
        .isEqualTo(first.bytes(SegmentFormat.name(3)));
  }

  @Test
  void snapshotOfAnEarlierStartIsReadWithItsLog() throws Exception {
    MemoryStorage first = large(FIRST, "a", 20);
    snapshot(first, "more", 10);
    MemoryStorage storage = together(first, '٠', written(SECOND, true, "a1", "new", "b", "2"), '٠');
    Map<String, String> contents = contents(storage);
    assertThat(contents).hasSize(31).containsKeys("a0", "a19", "more0", "more9");
    assertThat(contents).containsEntry("a1", "new").containsEntry("b", "2");
    assertThat(contents(storage)).as("at a second start").isEqualTo(contents);
    assertThat(setAside(storage)).isEmpty();
  }

  @Test
  void snapshotOfAnEarlierStartIsReadEvenWithoutItsLog() throws Exception {
    MemoryStorage first = written(FIRST, true, "a", "1", "both", "old");
    snapshot(first, "more", 1);
    MemoryStorage storage = together(first, '٠', written(SECOND, true, "both", "new"), '٠');
    assertThat(contents(storage)).isEqualTo(Map.of("a", "1", "both", "new"));
    assertThat(setAside(storage)).isEmpty();
  }

  @Test
  void damagedSegmentOfAnEarlierStartIsSetAsideAndTheRestIsRead() throws Exception {
    MemoryStorage first = large(FIRST, "a", 20);
    snapshot(first, "more", 10);
    String last = first.list().stream().filter(SegmentFormat::isName).sorted().toList().get(2);
    byte[] bytes = first.bytes(last);
    bytes[SegmentFormat.HEADER_BYTES + GroupFormat.HEADER_BYTES + 9]++;
    first.replace(last, bytes);
    MemoryStorage storage = together(first, '٠', written(SECOND, true, "b", "2"), '٠');
    assertThat(contents(storage)).containsKeys("a0", "a19", "b");
    assertThat(setAside(storage)).contains("unread-" + last);
  }

  @Test
  void mergeOfStartsInTheSameDigitsIsRepeatedIfKilledAnywhere() throws Exception {
    MemoryStorage first = large(FIRST, "a", 20);
    snapshot(first, "more", 10);
    MemoryStorage second = written(SECOND, true, "b", "2");
    int crashes = 0;
    for (int operations = 0; operations < 40; operations++) {
      MemoryStorage storage = together(first, '٠', second, '٠').copy(operations);
      storage.crashAfter(operations);
      try {
        open(storage, new NodeState(1));
      } catch (MemoryStorage.SimulatedCrash asPlanned) {
        crashes++;
      }
      storage.crash();
      assertThat(contents(storage)).as("%d operations", operations).hasSize(31);
    }
    assertThat(crashes).isGreaterThan(10);
  }

  @Test
  void restoredStateIsReadTogetherWithTheLogOfALaterStart() throws Exception {
    MemoryStorage restored = written(FIRST, false, "a", "1", "both", "old");
    snapshot(restored, "more", 0);
    MemoryStorage storage = together(restored, '٠', written(SECOND, true, "both", "new"), '٠');
    assertThat(contents(storage)).isEqualTo(Map.of("a", "1", "both", "new"));
  }
}
