package io.quorate.log.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.data.Key;
import io.quorate.core.data.Mutation;
import io.quorate.log.Fsync;
import io.quorate.log.History;
import io.quorate.log.LogProcess;
import io.quorate.log.LogSettings;
import io.quorate.log.directory.DataDirectory;
import io.quorate.log.segment.SegmentFormat;
import io.quorate.log.storage.MemoryStorage;
import io.quorate.log.storage.StorageFile;
import java.nio.ByteBuffer;
import org.junit.jupiter.api.Test;

final class ReadProgressTest {

  private static final LogSettings SETTINGS = new LogSettings(Fsync.NEVER, 4096, 100);

  private final MemoryStorage storage = new MemoryStorage(1);
  private final ReadProgress progress = new ReadProgress();

  private LogProcess process() throws Exception {
    return new LogProcess(DataDirectory.open(storage, 1, 99), SETTINGS, () -> 0);
  }

  private void writeSomeSegments() throws Exception {
    LogProcess process = process();
    process.replay();
    History history = new History();
    for (int i = 1; i <= 200; i++) {
      Mutation mutation = new Mutation(Key.of("k" + i), new byte[70], 1, i);
      process.append(history, journal -> journal.stored(mutation));
      process.log.drain();
    }
    process.close();
  }

  @Test
  void progressIsCompleteAfterReplay() throws Exception {
    writeSomeSegments();
    assertThat(progress.totalBytes()).isZero();
    LogProcess next = process();
    next.log.replay(next.state, progress);
    assertThat(progress.totalBytes()).isGreaterThan(200 * 70);
    assertThat(progress.readBytes()).isEqualTo(progress.totalBytes());
  }

  @Test
  void progressCountsEachByteOnlyOnce() throws Exception {
    String segment = SegmentFormat.name(1);
    try (StorageFile file = storage.create(segment)) {
      file.write(ByteBuffer.allocate(1000), 0);
    }
    try (StorageFile file = progress.counting(storage).openToRead(segment)) {
      file.read(ByteBuffer.allocate(400), 0);
      assertThat(progress.readBytes()).isEqualTo(400);
      file.read(ByteBuffer.allocate(200), 100);
      assertThat(progress.readBytes()).isEqualTo(400);
      file.read(ByteBuffer.allocate(400), 300);
      assertThat(progress.readBytes()).isEqualTo(700);
    }
    assertThat(progress.totalBytes()).isEqualTo(1000);
  }
}
