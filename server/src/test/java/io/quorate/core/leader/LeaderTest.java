package io.quorate.core.leader;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.Nowhere;
import io.quorate.core.data.Attributes;
import io.quorate.core.data.EpochState;
import io.quorate.core.data.Heartbeat;
import io.quorate.core.data.Key;
import io.quorate.core.data.Leadership;
import io.quorate.core.data.Membership;
import io.quorate.core.data.Mutation;
import io.quorate.core.data.Outbox;
import io.quorate.core.data.ProcessIdentity;
import io.quorate.core.data.Receipt;
import io.quorate.core.data.Refusal;
import io.quorate.core.data.Reply;
import io.quorate.core.data.VersionRanges;
import io.quorate.core.state.ClusterClock;
import io.quorate.core.state.LeaderLimits;
import io.quorate.core.state.NodeState;
import io.quorate.core.state.RequestNumbers;
import io.quorate.core.state.TestLimits;
import io.quorate.core.store.Entry;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.junit.jupiter.api.Test;

/**
 * A leader of three followers that was granted its leadership, over the writes of an earlier one.
 */
final class LeaderTest {

  private static final Leadership EARLIER = new Leadership(1, 11);
  private static final Leadership PRESENT = new Leadership(2, 22);
  private static final long MILLI = 1_000_000L;
  private static final long BEGAN_MILLIS = 1_000;
  private static final int KEPT_MILLIS = 60_000;
  private static final int WAITING = 3;
  private static final int PENDING_BYTES = 4_000;
  private static final LeaderLimits LIMITS =
      new TestLimits()
          .waitingWrites(WAITING)
          .pendingBytes(PENDING_BYTES)
          .receipts(9, KEPT_MILLIS)
          .heartbeatNanos(MILLI, MILLI)
          .make();
  private static final Receipt.Payload PAYLOAD = new Receipt.Payload(1, 2);

  private final NodeState state = new NodeState(1 << 20);
  private final Map<Integer, Long> heartbeats = new HashMap<>();
  private final Outbox outbox =
      new Nowhere() {
        @Override
        public void heartbeat(int follower, long heartbeatNumber, Heartbeat heartbeat) {
          heartbeats.put(follower, heartbeatNumber);
        }
      };
  private long base;
  private long nowNanos;

  /** Begins to lead with the present state. */
  private Leader lead() {
    base = state.lastVersion();
    state.enter(new EpochState(PRESENT, base, true, false, List.of()));
    Leader leader =
        Leader.elected(
            state,
            new Membership(List.of("http://l", "http://f0", "http://f1", "http://f2"), 0, 1, 0, 0),
            new LeaderSettings(new ProcessIdentity(8, 8), base, true, false, 1, 0, Set.of()),
            LIMITS,
            new ClusterClock(now -> BEGAN_MILLIS + now / MILLI, state.store(), 0),
            outbox,
            new RequestNumbers(),
            nowNanos);
    leader.tick(nowNanos);
    return leader;
  }

  /** The same, and no follower had received the inherited writes. */
  private Leader leadFollowersWithoutWrites() {
    Leader leader = lead();
    for (int follower = 0; follower < leader.followers().size(); follower++) {
      answers(leader, follower, 1, EARLIER, 0);
    }
    return leader;
  }

  /** Applies a write of the earlier leadership, with the idempotency key {@code id}. */
  private void applyInherited(String id, int required, long version) {
    if (state.isUninitialised()) {
      state.enter(new EpochState(EARLIER, 0, false, false, List.of()));
    }
    Receipt receipt = new Receipt(id, PAYLOAD, 1, BEGAN_MILLIS);
    state.apply(
        new Mutation(
            Key.of(id),
            new byte[1],
            EARLIER.epoch(),
            version,
            new Attributes(required, 0, false, 0, receipt, false)));
  }

  /** Applies a value of the earlier leadership that has expired. */
  private void applyExpired(String key, int required, long version) {
    if (state.isUninitialised()) {
      state.enter(new EpochState(EARLIER, 0, false, false, List.of()));
    }
    Attributes attributes = Attributes.ending(required, BEGAN_MILLIS - 1);
    state.apply(new Mutation(Key.of(key), new byte[1], EARLIER.epoch(), version, attributes));
  }

  private boolean isDeleted(String key) {
    Entry newest = state.store().newest(Key.of(key));
    return newest == null || newest.isTombstone();
  }

  /**
   * The follower answers, in this boot, that it has entered the epoch with all that was taken over.
   */
  private void enters(Leader leader, int follower, long boot) {
    answers(leader, follower, boot, PRESENT, base);
  }

  private void answers(
      Leader leader, int follower, long boot, Leadership entered, long appliedVersion) {
    passMillis(leader, 2);
    long number = Objects.requireNonNull(heartbeats.remove(follower));
    leader.onHeartbeatReply(
        follower,
        number,
        new Reply(
            Reply.Verdict.ACCEPTED,
            new ProcessIdentity(100 + follower, boot),
            entered,
            PRESENT,
            appliedVersion,
            appliedVersion,
            true,
            false,
            0,
            Reply.Install.NONE,
            new VersionRanges()),
        nowNanos);
  }

  private void passMillis(Leader leader, long millis) {
    nowNanos += millis * MILLI;
    leader.tick(nowNanos);
  }

  private RecordingWaiter repeat(Leader leader, String id, long timeoutMillis) {
    RecordingWaiter waiter = new RecordingWaiter();
    leader.put(
        new WriteRequest(
            List.of(new Change(Key.of(id), new byte[1], Condition.NONE, 0)),
            new WriteRequest.Once(id, PAYLOAD),
            1,
            nowNanos + timeoutMillis * MILLI,
            waiter),
        nowNanos);
    return waiter;
  }

  private RecordingWaiter put(Leader leader, String key, int valueBytes) {
    RecordingWaiter waiter = new RecordingWaiter();
    leader.put(
        new WriteRequest(
            Key.of(key), new byte[valueBytes], Condition.NONE, 1, nowNanos + MILLI, waiter),
        nowNanos);
    return waiter;
  }

  /** Remembers how its writes ended. */
  private static final class RecordingWaiter implements Waiter {
    private final List<String> ends = new ArrayList<>();
    private String reason = "";

    @Override
    public void completed(Write write, Outcome answer) {
      ends.add(
          answer
              + " "
              + write.last().revision()
              + ", "
              + write.acknowledgements()
              + " of "
              + write.required());
    }

    @Override
    public void refused(Refusal refusal) {
      ends.add(refusal.kind().name());
      reason = refusal.reason();
    }
  }

  @Test
  void repeatOfAnInheritedWriteWaitsForItsOriginalQuorum() {
    applyInherited("two", 2, 1);
    Leader leader = leadFollowersWithoutWrites();
    enters(leader, 0, 1);
    RecordingWaiter repeat = repeat(leader, "two", 100);
    assertThat(repeat.ends).isEmpty();
    enters(leader, 2, 1);
    assertThat(repeat.ends).containsExactly("CONFIRMED 1.1, 2 of 2");
    assertThat(leader.lastVersion()).isEqualTo(base);
  }

  @Test
  void repeatStaysConfirmedWhenFollowersTurnOutToLackItsWrite() {
    applyInherited("all", 3, 1);
    Leader leader = lead();
    enters(leader, 0, 1);
    assertThat(repeat(leader, "all", 10).ends).containsExactly("CONFIRMED 1.1, 3 of 3");
    answers(leader, 1, 1, EARLIER, 0);
    assertThat(repeat(leader, "all", 10).ends).containsExactly("CONFIRMED 1.1, 3 of 3");
  }

  @Test
  void repeatOfAnInheritedWriteIsUnconfirmedAtItsDeadline() {
    applyInherited("two", 2, 1);
    Leader leader = leadFollowersWithoutWrites();
    enters(leader, 0, 1);
    RecordingWaiter repeat = repeat(leader, "two", 10);
    passMillis(leader, 9);
    assertThat(repeat.ends).isEmpty();
    passMillis(leader, 1);
    assertThat(repeat.ends).containsExactly("UNCONFIRMED 1.1, 1 of 2");
    enters(leader, 1, 1);
    assertThat(repeat.ends).hasSize(1);
    assertThat(repeat(leader, "two", 10).ends).containsExactly("CONFIRMED 1.1, 2 of 2");
  }

  @Test
  void inheritedWriteStaysConfirmedAfterAFollowerRestarts() {
    applyInherited("two", 2, 1);
    Leader leader = lead();
    enters(leader, 0, 1);
    enters(leader, 1, 1);
    answers(leader, 1, 2, Leadership.NONE, 0);
    assertThat(repeat(leader, "two", 10).ends).containsExactly("CONFIRMED 1.1, 2 of 2");
  }

  @Test
  void followersThatHeldAWriteAtDifferentTimesFormNoQuorum() {
    applyInherited("two", 2, 1);
    Leader leader = leadFollowersWithoutWrites();
    enters(leader, 0, 1);
    RecordingWaiter repeat = repeat(leader, "two", 100);
    answers(leader, 0, 2, Leadership.NONE, 0);
    enters(leader, 1, 1);
    assertThat(repeat.ends).isEmpty();
    leader.stop();
    assertThat(repeat.ends).containsExactly("UNKNOWN 1.1, 1 of 2");
  }

  @Test
  void repeatOfAWriteWithoutQuorumIsConfirmedAtOnce() {
    applyInherited("none", 0, 1);
    applyInherited("one", 1, 2);
    Leader leader = lead();
    enters(leader, 1, 1);
    assertThat(repeat(leader, "none", 10).ends).containsExactly("CONFIRMED 1.1, 1 of 0");
    assertThat(repeat(leader, "one", 10).ends).containsExactly("CONFIRMED 1.2, 1 of 1");
  }

  /** More values than one turn looks at, and all of them before the one that can be deleted. */
  @Test
  void expiredValuesWithoutQuorumDoNotBlockDeletionOfOthers() {
    int stuck = 1_500;
    for (int i = 1; i <= stuck; i++) {
      applyExpired("a" + i, 3, i);
    }
    applyExpired("z", 1, stuck + 1);
    Leader leader = lead();
    enters(leader, 0, 1);
    leader.deleteExpired(nowNanos);
    leader.deleteExpired(nowNanos);
    assertThat(isDeleted("z")).isTrue();
    assertThat(leader.lastVersion()).isEqualTo(base + 1);
    assertThat(isDeleted("a1")).isFalse();
    enters(leader, 1, 1);
    enters(leader, 2, 1);
    leader.deleteExpired(nowNanos);
    leader.deleteExpired(nowNanos);
    assertThat(leader.lastVersion()).isGreaterThan(base + 1);
  }

  @Test
  void refusalTellsTheCountLimitFromTheByteLimit() {
    Leader leader = lead();
    enters(leader, 0, 1);
    for (String key : List.of("a", "b", "c")) {
      assertThat(put(leader, key, 900).ends).isEmpty();
    }
    assertThat(put(leader, "d", 900).reason)
        .isEqualTo("3 writes wait for their quorum, which is the limit");
    passMillis(leader, 1);
    assertThat(put(leader, "d", 2_000).ends).isEmpty();
    assertThat(put(leader, "e", 1).ends).containsExactly("TOO_MANY_WAITING");
    assertThat(put(leader, "e", 1).reason)
        .startsWith("unconfirmed writes take ")
        .endsWith(" bytes of 4000");
  }

  @Test
  void waitingRepeatsHaveTheSameLimitAsWrites() {
    applyInherited("all", 3, 1);
    applyInherited("one", 1, 2);
    Leader leader = leadFollowersWithoutWrites();
    enters(leader, 1, 1);
    for (int i = 0; i < WAITING; i++) {
      assertThat(repeat(leader, "all", 10).ends).isEmpty();
    }
    assertThat(repeat(leader, "all", 10).ends).containsExactly("TOO_MANY_WAITING");
    assertThat(repeat(leader, "one", 10).ends).containsExactly("CONFIRMED 1.2, 1 of 1");
    passMillis(leader, 10);
    assertThat(repeat(leader, "all", 10).ends).isEmpty();
  }
}
