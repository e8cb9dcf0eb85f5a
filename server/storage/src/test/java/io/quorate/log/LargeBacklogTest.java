package io.quorate.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.data.Key;
import io.quorate.core.data.Mutation;
import io.quorate.core.state.NodeState;
import io.quorate.log.directory.DataDirectory;
import io.quorate.log.recovery.ReadProgress;
import io.quorate.log.storage.MemoryStorage;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A log whose full queue is larger than what one fsync covers. */
final class LargeBacklogTest implements Log.Listener {

  private static final int VALUE_BYTES = 1 << 20;
  private static final int QUEUE_BYTES = 5 * GroupCommit.STEP_BYTES / 2;
  private static final LogSettings SETTINGS =
      new LogSettings(Fsync.ALWAYS, 4 * GroupCommit.STEP_BYTES, 1 << 30, QUEUE_BYTES);

  private final Log log;
  private final List<Long> stepBytes = new ArrayList<>();
  private final List<Long> freeBytes = new ArrayList<>();
  private long persisted;

  LargeBacklogTest() throws Exception {
    log = new Log(DataDirectory.open(new MemoryStorage(1), 1, 5), SETTINGS, () -> 0, this);
    log.replay(new NodeState(1 << 20).replay(), new ReadProgress());
    for (long version = 1; log.freeBytes() > 0; version++) {
      log.stored(new Mutation(Key.of("k"), new byte[VALUE_BYTES], 1, version));
    }
  }

  @Override
  public void persisted(long position) {
    stepBytes.add(position - persisted);
    freeBytes.add(log.freeBytes());
    persisted = position;
  }

  @Override
  public void failed(IOException cause) {
    throw new UncheckedIOException(cause);
  }

  @Test
  void oneDrainPersistsAllOfItInSteps() {
    log.drain();

    assertThat(persisted).isEqualTo(log.position());
    assertThat(stepBytes)
        .hasSize(3)
        .allSatisfy(bytes -> assertThat(bytes).isLessThan(GroupCommit.STEP_BYTES + VALUE_BYTES));
  }

  @Test
  void logStaysBusyUntilTheMemoryOfTheBacklogIsFree() {
    log.drain();

    assertThat(freeBytes).map(bytes -> bytes > 0).containsExactly(false, false, true);
  }
}
