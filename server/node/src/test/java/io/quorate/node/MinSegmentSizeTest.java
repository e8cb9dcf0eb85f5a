package io.quorate.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.data.Key;
import io.quorate.core.data.Mutation;
import io.quorate.core.state.NodeState;
import io.quorate.log.Log;
import io.quorate.log.directory.DataDirectory;
import io.quorate.log.recovery.ReadProgress;
import io.quorate.node.config.Environment;
import io.quorate.node.config.NodeConfig;
import io.quorate.peer.link.BatchSender;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What has to fit in a segment of the smallest allowed size. */
final class MinSegmentSizeTest {

  private static final int LONGEST_KEY = 512;

  @TempDir Path temporary;

  private static final Log.Listener LISTENER =
      new Log.Listener() {
        @Override
        public void persisted(long position) {}

        @Override
        public void failed(IOException cause) {
          throw new AssertionError(cause);
        }
      };

  @ParameterizedTest
  @CsvSource({"0, never", "0, always", "1024, interval:60s", "1048576, never"})
  void largestBatchFitsHoweverFullTheSegmentIs(int valueBytes, String fsync) throws Exception {
    int minSegmentBytes = 2 * (BatchSender.BATCH_BYTES + valueBytes);
    NodeConfig config =
        NodeConfig.read(
            new Environment(
                Map.of(
                    "FSYNC",
                    fsync,
                    "MAX_VALUE_BYTES",
                    "" + valueBytes,
                    "SEGMENT_BYTES",
                    "" + minSegmentBytes)));
    Mutation largest = new Mutation(new Key(new byte[LONGEST_KEY]), new byte[valueBytes], 1, 1);
    long largestBatch = BatchSender.BATCH_BYTES - 1L + largest.sizeBytes();
    Log log = open(config);
    for (int bytes = 0; bytes < 2 * minSegmentBytes; bytes += minSegmentBytes / 37) {
      assertThat(freeBytes(log)).as("after %d bytes", bytes).isGreaterThan(largestBatch);
      log.stored(new Mutation(Key.of("k"), new byte[minSegmentBytes / 37], 1, 1));
    }
    for (int burst = 0; burst < 5; burst++) {
      while (log.freeBytes() > largest.sizeBytes()) {
        log.stored(largest);
      }
      assertThat(log.isFull()).as("busy in burst %d", burst).isFalse();
      assertThat(freeBytes(log)).as("after burst %d", burst).isGreaterThan(largestBatch);
    }
    log.close();
  }

  private Log open(NodeConfig config) throws Exception {
    DataDirectory directory = DataDirectory.open(temporary.resolve("disk"), 1, 7);
    Log log = new Log(directory, config.log(), System::nanoTime, LISTENER);
    log.replay(new NodeState(1 << 20).replay(), new ReadProgress());
    return log;
  }

  /** The free bytes once all records are written and the next segment is ready. */
  private static long freeBytes(Log log) {
    while (log.drain() == 0) {}
    return log.freeBytes();
  }
}
