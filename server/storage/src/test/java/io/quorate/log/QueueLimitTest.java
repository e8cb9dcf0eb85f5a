package io.quorate.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.data.Key;
import io.quorate.core.data.Mutation;
import io.quorate.core.state.NodeState;
import io.quorate.log.directory.DataDirectory;
import io.quorate.log.recovery.ReadProgress;
import io.quorate.log.storage.FaultyStorage;
import io.quorate.log.storage.MemoryStorage;
import io.quorate.log.storage.NoSpaceException;
import java.io.IOException;
import java.io.UncheckedIOException;
import org.junit.jupiter.api.Test;

/** A log whose thread is slower than the appends, with a queue far smaller than a segment. */
final class QueueLimitTest {

  private static final int QUEUE_BYTES = 2_500;
  private static final LogSettings SETTINGS =
      new LogSettings(Fsync.ALWAYS, 1 << 16, 1 << 20, QUEUE_BYTES);

  private static final Log.Listener LISTENER =
      new Log.Listener() {
        @Override
        public void persisted(long position) {}

        @Override
        public void failed(IOException cause) {
          throw new UncheckedIOException(cause);
        }
      };

  private final FaultyStorage storage = new FaultyStorage(new MemoryStorage(1));
  private final Log log;
  private long version;

  QueueLimitTest() throws Exception {
    log = new Log(DataDirectory.open(storage, 1, 5), SETTINGS, () -> 0, LISTENER);
    log.replay(new NodeState(1 << 20).replay(), new ReadProgress());
  }

  private void append(int valueBytes) {
    log.stored(new Mutation(Key.of("k"), new byte[valueBytes], 1, ++version));
  }

  @Test
  void fullQueueMakesTheLogBusyUntilItIsPersisted() {
    while (log.freeBytes() > 0) {
      append(1_000);
    }

    assertThat(version).isEqualTo(3);
    assertThat(log.isFull()).isFalse();
    assertThat(log.capacityBytes()).isGreaterThan(10 * QUEUE_BYTES);
    log.drain();
    assertThat(log.freeBytes()).as("a write may exceed the queue").isGreaterThan(10 * QUEUE_BYTES);
  }

  @Test
  void fullQueueOnAFullDiskRefusesNothingThatTheSegmentStillHolds() {
    storage.breakAt("create", new NoSpaceException("planted: no space"));
    log.drain();
    assertThat(log.isFull()).isTrue();

    append(QUEUE_BYTES);

    assertThat(log.freeBytes()).isZero();
    assertThat(log.isFull()).isFalse();
    log.drain();
    assertThat(log.freeBytes()).isPositive();
    assertThat(log.isFull()).isTrue();
  }
}
