package io.quorate.log;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import io.quorate.core.data.EpochState;
import io.quorate.core.data.Key;
import io.quorate.core.data.Leadership;
import io.quorate.core.data.Mutation;
import io.quorate.core.data.VersionRanges;
import io.quorate.core.state.StateHead;
import io.quorate.log.record.GrowableBuffer;
import io.quorate.log.snapshot.SnapshotFile;
import io.quorate.log.snapshot.Snapshots;
import io.quorate.log.storage.CorruptionException;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.channels.Channels;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A node verifies each snapshot that it writes, while its store may be full. */
final class LargeSnapshotValueTest {

  private static final int VALUE_BYTES = 8 << 20;

  @Test
  void readingAllocatesALargeValueOnlyTwice() throws CorruptionException, IOException {
    var in = Channels.newChannel(new ByteArrayInputStream(snapshot()));
    ThreadMXBean threads = ManagementFactory.getPlatformMXBean(ThreadMXBean.class);

    long before = threads.getCurrentThreadAllocatedBytes();
    long entries = SnapshotFile.read("snapshot", in, Snapshots.VERIFY_ONLY).entries();
    long allocated = threads.getCurrentThreadAllocatedBytes() - before;

    assertThat(entries).isEqualTo(1);
    assertThat(allocated).isBetween((long) VALUE_BYTES, VALUE_BYTES * 5L / 2);
  }

  private static byte[] snapshot() {
    var state =
        new StateHead(EpochState.NONE, Leadership.NONE, 1, 1, new VersionRanges(), 0, true, null);
    var writer = new SnapshotFile.Writer(new SnapshotFile.Head(7, 1, 0, state, List.of()));
    GrowableBuffer file = new GrowableBuffer(100).bytes(writer.bytes());
    assertThat(writer.add(new Mutation(Key.of("k"), new byte[VALUE_BYTES], 1, 1))).isTrue();
    file.bytes(writer.bytes()).bytes(writer.end(0));
    byte[] bytes = new byte[file.size()];
    file.written().get(bytes);
    return bytes;
  }
}
