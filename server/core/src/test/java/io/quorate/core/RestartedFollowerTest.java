package io.quorate.core;

import static io.quorate.core.ScriptedCluster.LATE;
import static io.quorate.core.ScriptedCluster.MILLI;
import static io.quorate.core.ScriptedCluster.put;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.Writes.RecordingWaiter;
import io.quorate.core.kv.Waiter.Outcome;
import io.quorate.core.state.TestLimits;
import org.junit.jupiter.api.Test;

final class RestartedFollowerTest {

  @Test
  void acknowledgementOfTheOldProcessDoesNotConfirmAWrite() {
    var cluster = new ScriptedCluster(2, new TestLimits());
    cluster.delayAppendsTo(1);
    RecordingWaiter write = cluster.write(2, LATE, put("k"));
    cluster.restartEmpty(0);
    cluster.delayAppendsTo(0);
    cluster.run(100 * MILLI);

    cluster.resumeAppendsTo(1);
    assertThat(write.outcomes).isEmpty();

    cluster.resumeAppendsTo(0);
    assertThat(write.outcomes).containsExactly(Outcome.CONFIRMED);
  }
}
