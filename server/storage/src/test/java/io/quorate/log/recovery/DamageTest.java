package io.quorate.log.recovery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.core.data.EpochState;
import io.quorate.core.data.Key;
import io.quorate.core.data.Leadership;
import io.quorate.core.data.Mutation;
import io.quorate.core.data.VersionRanges;
import io.quorate.core.state.StateHead;
import io.quorate.log.Fsync;
import io.quorate.log.History;
import io.quorate.log.LogProcess;
import io.quorate.log.LogSettings;
import io.quorate.log.StateModel;
import io.quorate.log.directory.DataDirectory;
import io.quorate.log.offline.Verify;
import io.quorate.log.record.GrowableBuffer;
import io.quorate.log.segment.GroupFormat;
import io.quorate.log.segment.SegmentFormat;
import io.quorate.log.snapshot.SnapshotFile;
import io.quorate.log.snapshot.Snapshots;
import io.quorate.log.storage.CorruptionException;
import io.quorate.log.storage.MemoryStorage;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.channels.Channels;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Truncated files, and files with flipped bits. */
final class DamageTest {

  private static final LogSettings SETTINGS = new LogSettings(Fsync.ALWAYS, 1536, 100_000);
  private static final String SEGMENT = SegmentFormat.name(1);
  private static final int RECORDS = 20;

  private final History history = new History();

  /** Writes about 20 records to one segment, in groups of one to three, and is killed. */
  private MemoryStorage written() throws Exception {
    MemoryStorage storage = new MemoryStorage(1);
    LogProcess process = start(storage);
    for (int i = 1; i <= RECORDS; i++) {
      int number = i;
      if (i % 7 == 0) {
        process.append(history, journal -> journal.voted(new Leadership(number, number)));
      } else {
        byte[] value =
            i % 5 == 0 ? null : ("value " + i).getBytes(java.nio.charset.StandardCharsets.UTF_8);
        Mutation mutation = new Mutation(Key.of("k" + i % 6), value, 1, i);
        process.append(history, journal -> journal.stored(mutation));
      }
      if (i % 3 != 1) {
        process.drain();
      }
    }
    storage.kill();
    assertThat(SegmentFormat.firstPosition(storage.open(SegmentFormat.name(2)), 2, 99)).isNull();
    return storage;
  }

  private static LogProcess start(MemoryStorage storage) throws Exception {
    return LogProcess.start(storage, 99, SETTINGS);
  }

  /**
   * Whether a start succeeds. If so, it must recover a prefix of the log, as must the next start.
   */
  private boolean startsWithAPrefix(MemoryStorage damaged, String description) throws Exception {
    LogProcess process;
    try {
      process = start(damaged);
    } catch (CorruptionException refused) {
      assertThat(refused.getMessage()).matches("(?s)[\\w.*-]+, byte [0-9]+: .*");
      return false;
    }
    long position = process.log.position();
    assertThat(history.hasEnd(position)).as(description).isTrue();
    assertThat(process.state.toString())
        .as(description)
        .isEqualTo(history.through(position).toString());
    Mutation more = new Mutation(Key.of("more"), new byte[3], 2, 100);
    process.log.stored(more);
    process.close();
    damaged.kill();
    LogProcess again = start(damaged);
    assertThat(again.recovered().droppedBytes()).as(description).isZero();
    StateModel expected = history.through(position);
    expected.stored(more);
    assertThat(again.state.toString()).as(description).isEqualTo(expected.toString());
    return true;
  }

  @Test
  void logCutAtAnyByteRecoversAPrefix() throws Exception {
    MemoryStorage intact = written();
    byte[] bytes = intact.bytes(SEGMENT);
    for (int length = 0; length <= bytes.length; length++) {
      MemoryStorage cut = intact.copy();
      cut.delete(SegmentFormat.name(2));
      cut.replace(SEGMENT, Arrays.copyOf(bytes, length));
      assertThat(startsWithAPrefix(cut, "cut at " + length)).isTrue();
    }
  }

  @Test
  @Tag("slow")
  void logWithAnyFlippedBitRecoversAPrefixOrIsRefused() throws Exception {
    MemoryStorage intact = written();
    byte[] bytes = intact.bytes(SEGMENT);
    int refused = 0;
    for (int bit = 0; bit < bytes.length * 8; bit++) {
      MemoryStorage flipped = intact.copy();
      byte[] corrupted = bytes.clone();
      corrupted[bit / 8] ^= (byte) (1 << bit % 8);
      flipped.replace(SEGMENT, corrupted);
      refused += startsWithAPrefix(flipped, "bit " + bit) ? 0 : 1;
    }
    assertThat(refused).isGreaterThan(bytes.length * 4);
  }

  @Test
  void tornEndIsCutOffAndReported() throws Exception {
    MemoryStorage storage = written();
    byte[] bytes = storage.bytes(SEGMENT);
    int end = endOfData(bytes);
    damageLastWrite(storage);
    assertThat(Verify.directory(storage)).contains("a torn end of ").contains(SEGMENT);
    RecoverySummary recovered = start(storage).recovered();
    assertThat(recovered.droppedBytes()).isBetween(28L, 150L);
    assertThat(recovered.text()).contains("dropped a torn end of").contains(SEGMENT);
    assertThat(storage.bytes(SEGMENT)).endsWith(new byte[bytes.length - end + 20]);
  }

  /** Overwrites the last byte of the log. */
  private static void damageLastWrite(MemoryStorage storage) {
    byte[] bytes = storage.bytes(SEGMENT);
    bytes[endOfData(bytes) - 1] = 0;
    storage.replace(SEGMENT, bytes);
  }

  private static int endOfData(byte[] segment) {
    int end = segment.length;
    while (segment[end - 1] == 0) {
      end--;
    }
    return end;
  }

  @ParameterizedTest
  @CsvSource({
    "ALWAYS, 0, stop",
    "ALWAYS, 0, idle",
    "NEVER, 0, stop",
    "NEVER, 0, idle",
    "INTERVAL, 60, stop",
    "INTERVAL, 60, idle"
  })
  void damagedLastWriteIsReportedAfterAStopOrAnIdleSecondEvenOnAFullDisk(
      Fsync.Kind kind, long intervalSeconds, String end) throws Exception {
    var fsync = new Fsync(kind, intervalSeconds * 1_000_000_000);
    MemoryStorage storage = new MemoryStorage(1);
    AtomicLong nanos = new AtomicLong();
    var settings = new LogSettings(fsync, 1536, 100_000);
    var process = new LogProcess(DataDirectory.open(storage, 1, 99), settings, nanos::get);
    process.replay();
    storage.setCapacityBytes(0);
    process.log.stored(new Mutation(Key.of("k"), new byte[] {1}, 1, 1));
    process.drain();
    if (end.equals("stop")) {
      process.close();
    } else {
      nanos.addAndGet(1_000_000_000);
      process.drain();
    }
    storage.crash();
    damageLastWrite(storage);

    String report =
        SEGMENT + ", byte 40: the data is damaged or missing, and the log was sealed after it";
    assertThatThrownBy(() -> Verify.directory(storage)).hasMessage(report);
    assertThatThrownBy(() -> start(storage)).hasMessage(report);
  }

  @Test
  void busyLogIsNotSealed() throws Exception {
    MemoryStorage storage = new MemoryStorage(1);
    AtomicLong nanos = new AtomicLong();
    var process = new LogProcess(DataDirectory.open(storage, 1, 99), SETTINGS, nanos::get);
    process.replay();
    byte[] seal = storage.bytes("seal");
    for (int version = 1; version <= RECORDS; version++) {
      process.log.skipped(version);
      process.drain();
      nanos.addAndGet(999_000_000);
      process.drain();
    }
    assertThat(storage.bytes("seal")).isEqualTo(seal);
  }

  @Test
  void recoveredLogIsSealedAndThenRefusedIfCutAtAnyByteOrDeleted() throws Exception {
    MemoryStorage storage = written();
    start(storage);
    storage.crash();
    byte[] bytes = storage.bytes(SEGMENT);
    for (int length = endOfData(bytes) - 1; length >= 0; length--) {
      MemoryStorage cut = storage.copy();
      cut.replace(SEGMENT, Arrays.copyOf(bytes, length));
      assertThat(startsWithAPrefix(cut, "cut at " + length)).isFalse();
    }
    storage.delete(SEGMENT);
    assertThat(startsWithAPrefix(storage, "deleted")).isFalse();
  }

  @Test
  void damagedSealLosesNothingAndIsRewritten() throws Exception {
    MemoryStorage storage = written();
    start(storage).close();
    byte[] seal = storage.bytes("seal");
    for (int index = 0; index < seal.length; index++) {
      MemoryStorage damaged = storage.copy();
      byte[] bytes = seal.clone();
      bytes[index] ^= 1;
      damaged.replace("seal", bytes);
      assertThat(start(damaged).recovered().records()).isEqualTo(RECORDS);
      assertThat(damaged.bytes("seal")).isEqualTo(seal);
    }
  }

  @Test
  void damagedGroupBeforeIntactOnesIsReported() throws Exception {
    MemoryStorage storage = written();
    byte[] bytes = storage.bytes(SEGMENT);
    int offset = SegmentFormat.HEADER_BYTES;
    bytes[offset + GroupFormat.HEADER_BYTES + 9] ^= 1;
    storage.replace(SEGMENT, bytes);
    assertThatThrownBy(() -> start(storage))
        .isInstanceOf(CorruptionException.class)
        .hasMessage(SEGMENT + ", byte 40: the data is damaged, and valid records follow it");
    assertThat(storage.bytes(SEGMENT)).isEqualTo(bytes);
  }

  @Test
  void damagedHeaderBeforeRecordsIsReported() throws Exception {
    MemoryStorage storage = written();
    byte[] bytes = storage.bytes(SEGMENT);
    bytes[3] ^= 1;
    storage.replace(SEGMENT, bytes);
    assertThatThrownBy(() -> start(storage))
        .hasMessage(SEGMENT + ", byte 0: the header is damaged, and valid records follow it");
  }

  @Test
  void missingSegmentIsReported() throws Exception {
    MemoryStorage storage = new MemoryStorage(1);
    LogProcess process = start(storage);
    for (int i = 1; i <= 100; i++) {
      process.log.stored(new Mutation(Key.of("k"), new byte[60], 1, i));
      process.drain();
    }
    process.close();
    storage.kill();
    storage.delete(SegmentFormat.name(3));
    assertThatThrownBy(() -> start(storage))
        .hasMessage(
            SegmentFormat.name(3)
                + ", byte 0: the segment is missing, although later segments exist");
    storage.kill();
    storage.delete(SegmentFormat.name(1));
    assertThatThrownBy(() -> start(storage)).hasMessageContaining("no segment has the log's");
  }

  @Test
  void truncatedOrCorruptedSnapshotIsRefused() throws Exception {
    byte[] bytes = snapshot();
    assertThat(read(bytes)).isEqualTo(15);
    for (int length = 0; length < bytes.length; length++) {
      byte[] cut = Arrays.copyOf(bytes, length);
      assertThatThrownBy(() -> read(cut)).isInstanceOf(CorruptionException.class);
    }
    for (int bit = 0; bit < bytes.length * 8; bit++) {
      byte[] flipped = bytes.clone();
      flipped[bit / 8] ^= (byte) (1 << bit % 8);
      assertThatThrownBy(() -> read(flipped)).isInstanceOf(CorruptionException.class);
    }
    byte[] longer = Arrays.copyOf(bytes, bytes.length + 1);
    assertThatThrownBy(() -> read(longer)).hasMessageContaining("data after the trailer");
  }

  private static byte[] snapshot() {
    var state =
        new StateHead(
            EpochState.NONE, Leadership.NONE, 9, 5, new VersionRanges().add(7, 9), 0, true, null);
    var writer = new SnapshotFile.Writer(new SnapshotFile.Head(7, 1, 0, state, List.of()));
    GrowableBuffer file = new GrowableBuffer(100).bytes(writer.bytes());
    for (int i = 0; i < 15; i++) {
      assertThat(writer.add(new Mutation(Key.of("k" + i), new byte[i], 1, i))).isFalse();
    }
    file.bytes(writer.end(0));
    byte[] bytes = new byte[file.size()];
    file.written().get(bytes);
    return bytes;
  }

  private static long read(byte[] snapshot) throws CorruptionException, IOException {
    var in = Channels.newChannel(new ByteArrayInputStream(snapshot));
    return SnapshotFile.read("snapshot", in, Snapshots.VERIFY_ONLY).entries();
  }
}
