package io.quorate.loadgen.engine.load;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.loadgen.engine.FakeNode;
import io.quorate.loadgen.engine.client.HttpClient;
import io.quorate.loadgen.engine.workload.Workload;
import io.quorate.loadgen.engine.workload.WriteLog;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

final class StalenessLoadTest {
  @AutoClose private final HttpClient client = new HttpClient();
  @AutoClose private final FakeNode follower = FakeNode.follower();
  @AutoClose private final FakeNode leader = FakeNode.leader(follower);
  private final WriteLog log = new WriteLog(Workload.uniform(1, 8, 16));
  private final PassRecording recording = new PassRecording();

  private StalenessLoad load(int writes) {
    return new StalenessLoad(
        client,
        leader.url(),
        List.of(follower.url()),
        1,
        null,
        Duration.ofSeconds(5),
        log,
        Quota.ofWrites(writes),
        recording);
  }

  @Test
  void writeVisibleOnAFollowerAtOnceIsNotStale() {
    try (StalenessLoad load = load(20)) {
      assertThat(load.start().join().cutShort()).isNull();
      assertThat(load.stale()).isZero();
    }
    assertThat(recording.writes().count()).isEqualTo(20);
    assertThat(recording.reads().histogram().getMaxValue()).isZero();
    assertThat(log.unconfirmedWrites()).isZero();
  }

  @Test
  void writeThatTheFollowerLacksIsNotReadFromTheLeader() {
    follower.missesWrites = true;
    try (StalenessLoad load = load(3)) {
      load.start().join();
    }
    assertThat(recording.reads().failed()).isEqualTo(3);
    assertThat(recording.reads().count()).isZero();
  }

  @Test
  void failedWriteIsNotReadBack() {
    leader.writeStatus = number -> number % 2 == 0 ? 503 : 200;
    try (StalenessLoad load = load(10)) {
      load.start().join();
    }
    assertThat(recording.writes().failed()).isEqualTo(5);
    assertThat(recording.reads().count()).isEqualTo(5);
    assertThat(log.unconfirmedWrites()).isEqualTo(5);
  }
}
