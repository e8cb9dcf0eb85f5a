package io.quorate.core.write;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.TestRequests;
import io.quorate.core.Writes;
import io.quorate.core.data.Key;
import io.quorate.core.data.ProcessIdentity;
import io.quorate.core.kv.Condition;
import io.quorate.core.kv.Results;
import io.quorate.core.kv.Waiter.Outcome;
import io.quorate.core.quorum.DefaultQuorum;
import io.quorate.core.quorum.LeaderProgress;
import io.quorate.core.quorum.MinimumQuorum;
import io.quorate.core.replicate.FollowerProgress;
import io.quorate.core.replicate.Followers;
import io.quorate.core.replicate.LeaderSettings;
import io.quorate.core.response.PendingResponses;
import io.quorate.core.state.LeaderLimits;
import io.quorate.core.state.NodeState;
import io.quorate.core.state.TestLimits;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Which follower completed the quorum of each write. */
final class QuorumCompletionCountsTest {

  private static final int FOLLOWERS = 3;
  private static final long DEADLINE = 100;

  private final NodeState state = new NodeState(1 << 20);
  private final LeaderLimits limits = new TestLimits().make();
  private final PendingResponses responses = new PendingResponses(limits);
  private final LeaderSettings settings = LeaderSettings.inMemory(new ProcessIdentity(1, 1), 1);
  private final Followers followers =
      new Followers(FollowerProgress.of(List.of("f0", "f1", "f2"), limits), state, "", settings, 1);
  private final AppendedWrites appended =
      new AppendedWrites(state, followers.zones(), responses.budget());
  private final LeaderProgress progress = new LeaderProgress();
  private final MinimumQuorum minimum = new MinimumQuorum(state, progress, followers, settings, 0);
  private final Confirmer writes =
      new Confirmer(
          appended,
          progress,
          followers,
          responses,
          minimum,
          new DefaultWritePriority(new DefaultQuorum(state, followers, minimum)));
  private final Writes.RecordingWaiter waiter = new Writes.RecordingWaiter();

  private long append(int required) {
    var request =
        TestRequests.write(Key.of("k"), new byte[] {1}, Condition.NONE, required, DEADLINE, waiter);
    Write write = appended.append(request, null, Results.NONE, 1);
    writes.onAppended(write, 1);
    responses.add(new FirstResponse(request, write, appended.pending()));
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
    responses.expire(DEADLINE);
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
