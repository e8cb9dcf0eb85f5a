package io.quorate.core.leader;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.Writes;
import io.quorate.core.data.Key;
import io.quorate.core.leader.Waiter.Outcome;
import io.quorate.core.state.NodeState;
import io.quorate.core.state.TestLimits;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Which follower completed the quorum of each write. */
final class QuorumCompletionCountsTest {

  private static final int FOLLOWERS = 3;
  private static final long DEADLINE = 100;

  private final AppendedWrites writes =
      new AppendedWrites(
          new NodeState(1 << 20),
          new TestLimits().linkTimeoutNanos(1).heartbeatNanos(1, 1).make(),
          IntStream.range(0, FOLLOWERS)
              .mapToObj(follower -> new FollowerProgress(follower, "f" + follower, 1))
              .toList(),
          "");
  private final Writes.RecordingWaiter waiter = new Writes.RecordingWaiter();

  private long append(int required) {
    Write write =
        writes.append(
            new WriteRequest(
                Key.of("k"), new byte[] {1}, Condition.NONE, required, DEADLINE, waiter),
            Results.NONE,
            1,
            1);
    writes.confirmWhenReady(write);
    return write.version();
  }

  private long[] completedWith(int required) {
    long[] counts = new long[FOLLOWERS];
    for (int follower = 0; follower < FOLLOWERS; follower++) {
      counts[follower] = writes.completions().of(required, follower);
    }
    return counts;
  }

  @Test
  void onlyTheFollowerThatCompletesTheQuorumIsCounted() {
    long version = append(2);
    writes.acknowledge(2, version);
    assertThat(completedWith(2)).containsExactly(0, 0, 0);
    writes.acknowledge(0, version);
    writes.acknowledge(1, version);
    assertThat(completedWith(2)).containsExactly(1, 0, 0);
    assertThat(completedWith(1)).containsExactly(0, 0, 0);
    assertThat(completedWith(3)).containsExactly(0, 0, 0);
  }

  @Test
  void repeatedAcknowledgementCompletesNoQuorum() {
    long version = append(2);
    writes.acknowledge(1, version);
    writes.acknowledge(1, version);
    assertThat(completedWith(2)).containsExactly(0, 0, 0);
  }

  @Test
  void oneReplyCompletesEveryWriteWaitingForIt() {
    append(1);
    append(2);
    append(2);
    long last = append(3);
    writes.acknowledgeBetween(0, 0, last);
    writes.acknowledgeBetween(1, 0, last);
    writes.acknowledgeBetween(2, 0, last);
    assertThat(completedWith(1)).containsExactly(1, 0, 0);
    assertThat(completedWith(2)).containsExactly(0, 2, 0);
    assertThat(completedWith(3)).containsExactly(0, 0, 1);
  }

  @Test
  void writeWithoutQuorumIsNotCounted() {
    long version = append(0);
    writes.acknowledge(0, version);
    assertThat(waiter.outcomes).containsExactly(Outcome.CONFIRMED);
    for (int required = 1; required <= FOLLOWERS; required++) {
      assertThat(completedWith(required)).containsExactly(0, 0, 0);
    }
  }

  @Test
  void quorumCompletedAfterTheDeadlineCounts() {
    long version = append(1);
    writes.pending().expire(DEADLINE);
    assertThat(waiter.outcomes).containsExactly(Outcome.UNCONFIRMED);
    writes.acknowledge(2, version);
    assertThat(completedWith(1)).containsExactly(0, 0, 1);
  }

  @Test
  void withdrawnAcknowledgementCompletesNoQuorum() {
    long version = append(2);
    writes.acknowledge(0, version);
    writes.withdraw(0);
    writes.acknowledge(1, version);
    assertThat(completedWith(2)).containsExactly(0, 0, 0);
    writes.acknowledge(0, version);
    assertThat(completedWith(2)).containsExactly(1, 0, 0);
  }
}
