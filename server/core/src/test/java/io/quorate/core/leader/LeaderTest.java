package io.quorate.core.leader;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.Cores;
import io.quorate.core.NoOpOutbox;
import io.quorate.core.TestRequests;
import io.quorate.core.data.Attributes;
import io.quorate.core.data.EpochState;
import io.quorate.core.data.Key;
import io.quorate.core.data.Leadership;
import io.quorate.core.data.Membership;
import io.quorate.core.data.Mutation;
import io.quorate.core.data.ProcessIdentity;
import io.quorate.core.data.Receipt;
import io.quorate.core.data.Refusal;
import io.quorate.core.data.RequestId;
import io.quorate.core.data.Revision;
import io.quorate.core.identity.ClusterIdentity;
import io.quorate.core.kv.Change;
import io.quorate.core.kv.Condition;
import io.quorate.core.kv.Waiter;
import io.quorate.core.kv.WriteResult;
import io.quorate.core.message.Heartbeat;
import io.quorate.core.message.Outbox;
import io.quorate.core.message.QuorumMarks;
import io.quorate.core.replicate.LeaderSettings;
import io.quorate.core.response.PendingResponses;
import io.quorate.core.state.AvailabilitySettings;
import io.quorate.core.state.ClusterClock;
import io.quorate.core.state.LeaderLimits;
import io.quorate.core.state.NodeState;
import io.quorate.core.state.RequestNumbers;
import io.quorate.core.state.TestLimits;
import io.quorate.core.state.WallClock;
import io.quorate.core.store.EntityTags;
import io.quorate.core.store.Entry;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** An elected leader with three followers, which inherits the writes of an earlier epoch. */
final class LeaderTest {

  private static final Leadership EARLIER = new Leadership(1, 11);
  private static final Leadership CURRENT = new Leadership(2, 22);
  private static final long MILLI = 1_000_000L;
  private static final long BEGAN_MILLIS = 1_000;
  private static final int RECEIPT_MILLIS = 60_000;
  private static final int WAITING = 3;
  private static final int PENDING_BYTES = 6_000;
  private static final LeaderLimits LIMITS =
      new TestLimits()
          .waitingWrites(WAITING)
          .pendingBytes(PENDING_BYTES)
          .receipts(9, RECEIPT_MILLIS)
          .heartbeatNanos(MILLI, MILLI)
          .make();
  private static final Receipt.Fingerprint PAYLOAD = new Receipt.Fingerprint(1, 2);

  private final NodeState state = new NodeState(1 << 20);
  private final PendingResponses responses = new PendingResponses(LIMITS);
  private final Map<Integer, Long> heartbeats = new HashMap<>();
  private final Outbox outbox =
      new NoOpOutbox() {
        @Override
        public void heartbeat(int follower, long heartbeatNumber, Heartbeat heartbeat) {
          heartbeats.put(follower, heartbeatNumber);
        }
      };
  private long base;
  private long nowNanos;
  private long readLeaseNanos;
  private long sleptMillis;
  private final WallClock wall =
      new WallClock() {
        @Override
        public long millis(long now) {
          return BEGAN_MILLIS + now / MILLI + sleptMillis;
        }

        @Override
        public long sleptMillis() {
          return sleptMillis;
        }
      };

  /** Starts leading with the current state. */
  private Leader lead() {
    base = state.lastVersion();
    state.enterEpoch(new EpochState(CURRENT, base, true, false, List.of()));
    var clock = new ClusterClock(wall, state.store(), 0);
    var leaders =
        new LeaderFactory(
            state, "", LIMITS, clock, responses, outbox, new RequestNumbers(), LeaderObserver.NONE);
    Leader leader =
        leaders.elected(
            new Membership(List.of("http://l", "http://f0", "http://f1", "http://f2"), 0, 1, 0, 0),
            new LeaderSettings(
                new ProcessIdentity(8, 8),
                base,
                true,
                false,
                1,
                readLeaseNanos,
                AvailabilitySettings.FIXED,
                false,
                Set.of(),
                Map.of()),
            nowNanos);
    leader.tick(nowNanos);
    return leader;
  }

  /** Starts leading followers that have received none of the inherited writes. */
  private Leader leadFollowersWithoutWrites() {
    Leader leader = lead();
    for (int follower = 0; follower < leader.followers().size(); follower++) {
      replyToHeartbeat(leader, follower, 1, EARLIER, 0);
    }
    return leader;
  }

  /** Applies a write of the earlier leadership, with the idempotency key {@code id}. */
  private void applyInherited(String id, int required, long version) {
    if (state.isUninitialised()) {
      state.enterEpoch(new EpochState(EARLIER, 0, false, false, List.of()));
    }
    Receipt receipt = new Receipt(new RequestId.Text(id), PAYLOAD, 1, BEGAN_MILLIS);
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
      state.enterEpoch(new EpochState(EARLIER, 0, false, false, List.of()));
    }
    Attributes attributes = Attributes.expiring(required, BEGAN_MILLIS - 1);
    state.apply(new Mutation(Key.of(key), new byte[1], EARLIER.epoch(), version, attributes));
  }

  private boolean isDeleted(String key) {
    Entry newest = state.store().newest(Key.of(key));
    return newest == null || newest.isTombstone();
  }

  /**
   * The follower reports, in this boot, that it has entered the epoch with all inherited writes.
   */
  private void enters(Leader leader, int follower, long boot) {
    replyToHeartbeat(leader, follower, boot, CURRENT, base);
  }

  private void replyToHeartbeat(
      Leader leader, int follower, long boot, Leadership entered, long appliedVersion) {
    passMillis(leader, 2);
    long number = Objects.requireNonNull(heartbeats.remove(follower));
    leader.onHeartbeatReply(
        follower,
        number,
        Cores.accepted(new ProcessIdentity(100 + follower, boot), entered, CURRENT, appliedVersion),
        nowNanos);
  }

  private void passMillis(Leader leader, long millis) {
    nowNanos += millis * MILLI;
    responses.expire(nowNanos);
    leader.tick(nowNanos);
  }

  private RecordingWaiter retry(Leader leader, String id, long timeoutMillis) {
    RecordingWaiter waiter = new RecordingWaiter();
    leader
        .writes()
        .propose(
            TestRequests.write(
                List.of(new Change(Key.of(id), new byte[1], Condition.NONE, 0)),
                TestRequests.idempotency(id, PAYLOAD),
                1,
                nowNanos + timeoutMillis * MILLI,
                waiter),
            nowNanos);
    return waiter;
  }

  private RecordingWaiter put(Leader leader, String key, int valueBytes) {
    RecordingWaiter waiter = new RecordingWaiter();
    leader
        .writes()
        .propose(
            TestRequests.write(
                Key.of(key), new byte[valueBytes], Condition.NONE, 1, nowNanos + MILLI, waiter),
            nowNanos);
    return waiter;
  }

  @Test
  void restoredValueOfASingleNodeIsDeletedWithTheMinimumQuorum() {
    applyExpired("lock", 0, 1);
    ClusterIdentity.Backup backup = new ClusterIdentity.Backup(EARLIER.id(), new Revision(1, 1));
    state.clusterIdentity().attach(new ClusterIdentity(5, 0, backup, CURRENT.epoch()), any -> true);
    Leader leader = lead();
    enters(leader, 0, 1);
    leader.writes().expirer().deleteDue(nowNanos);
    assertThat(isDeleted("lock")).isTrue();
    assertThat(leader.writes().largestQuorum()).isEqualTo(1);
  }

  /** Records the outcomes of its writes. */
  private static final class RecordingWaiter implements Waiter {
    private final List<String> outcomes = new ArrayList<>();
    private final List<Refusal.Kind> refusals = new ArrayList<>();
    private String reason = "";

    @Override
    public void completed(WriteResult write, Outcome outcome) {
      outcomes.add(
          outcome
              + " "
              + write.revision()
              + ", "
              + write.acknowledgements()
              + " of "
              + write.writeQuorum());
    }

    @Override
    public void refused(Refusal refusal) {
      outcomes.add(refusal.kind().name());
      refusals.add(refusal.kind());
      reason = refusal.reason();
    }
  }

  @Test
  void retryOfAnInheritedWriteWaitsForItsOriginalQuorum() {
    applyInherited("two", 2, 1);
    Leader leader = leadFollowersWithoutWrites();
    enters(leader, 0, 1);
    RecordingWaiter retry = retry(leader, "two", 100);
    assertThat(retry.outcomes).isEmpty();
    enters(leader, 2, 1);
    assertThat(retry.outcomes).containsExactly("CONFIRMED 1.1, 2 of 2");
    assertThat(leader.lastVersion()).isEqualTo(base);
  }

  @Test
  void retryCountsNeitherSilentFollowersNorTheMarksOfAnotherLineage() {
    applyInherited("two", 2, 1);
    Revision later = new Revision(1, 9);
    state.quorumEvidence().setMarks(new QuorumMarks(new Leadership(1, -1), List.of(later, later)));
    Leader leader = lead();
    enters(leader, 0, 1);
    RecordingWaiter retry = retry(leader, "two", 10);
    passMillis(leader, 10);
    assertThat(retry.outcomes).containsExactly("UNCONFIRMED 1.1, 1 of 2");
  }

  @Test
  void retryOfAnInheritedWriteIsUnconfirmedAtItsDeadline() {
    applyInherited("two", 2, 1);
    Leader leader = leadFollowersWithoutWrites();
    enters(leader, 0, 1);
    RecordingWaiter retry = retry(leader, "two", 10);
    passMillis(leader, 9);
    assertThat(retry.outcomes).isEmpty();
    passMillis(leader, 1);
    assertThat(retry.outcomes).containsExactly("UNCONFIRMED 1.1, 1 of 2");
    enters(leader, 1, 1);
    assertThat(retry.outcomes).hasSize(1);
    assertThat(retry(leader, "two", 10).outcomes).containsExactly("CONFIRMED 1.1, 2 of 2");
  }

  @Test
  void inheritedWriteStaysConfirmedAfterAFollowerRestarts() {
    applyInherited("two", 2, 1);
    Leader leader = lead();
    enters(leader, 0, 1);
    enters(leader, 1, 1);
    replyToHeartbeat(leader, 1, 2, Leadership.NONE, 0);
    assertThat(retry(leader, "two", 10).outcomes).containsExactly("CONFIRMED 1.1, 2 of 2");
  }

  @Test
  void followersThatHeldAWriteAtDifferentTimesFormNoQuorum() {
    applyInherited("two", 2, 1);
    Leader leader = leadFollowersWithoutWrites();
    enters(leader, 0, 1);
    RecordingWaiter retry = retry(leader, "two", 100);
    replyToHeartbeat(leader, 0, 2, Leadership.NONE, 0);
    enters(leader, 1, 1);
    assertThat(retry.outcomes).isEmpty();
    leader.stop();
    assertThat(retry.outcomes).containsExactly("UNKNOWN 1.1, 1 of 2");
  }

  @Test
  void retryOfAWriteWithoutQuorumIsConfirmedAtOnce() {
    applyInherited("none", 0, 1);
    applyInherited("one", 1, 2);
    Leader leader = lead();
    enters(leader, 1, 1);
    assertThat(retry(leader, "none", 10).outcomes).containsExactly("CONFIRMED 1.1, 1 of 0");
    assertThat(retry(leader, "one", 10).outcomes).containsExactly("CONFIRMED 1.2, 1 of 1");
  }

  @Test
  void expiryNeedsOnlyTheStreamingFollowers() {
    applyExpired("lock", 3, 1);
    Leader leader = lead();
    enters(leader, 0, 1);
    enters(leader, 1, 1);
    leader.writes().expirer().deleteDue(nowNanos);
    assertThat(isDeleted("lock")).isTrue();
    assertThat(leader.writes().largestQuorum()).isEqualTo(2);
    assertThat(leader.writes().everyWriteNeedsAFollower()).isTrue();
  }

  @Test
  void backlogOfExpiriesLeavesCapacityForClients() {
    for (int i = 1; i <= 10 * WAITING; i++) {
      applyExpired("a" + i, 1, i);
    }
    Leader leader = lead();
    enters(leader, 0, 1);
    for (int call = 0; call < WAITING; call++) {
      leader.writes().expirer().deleteDue(nowNanos);
    }
    assertThat(leader.writes().unconfirmed()).isPositive().isLessThan(WAITING);
  }

  @Test
  void expiredValueIsDeletedOnDemandAheadOfTheBacklog() {
    applyExpired("a", 1, 1);
    applyExpired("z", 1, 2);
    Leader leader = lead();
    enters(leader, 0, 1);
    leader.writes().expirer().deleteIfExpired(Key.of("z"), nowNanos);
    assertThat(isDeleted("z")).isTrue();
    assertThat(isDeleted("a")).isFalse();
  }

  @Test
  void refusalDistinguishesTheCountLimitFromTheByteLimit() {
    Leader leader = lead();
    enters(leader, 0, 1);
    for (String key : List.of("a", "b", "c")) {
      assertThat(put(leader, key, 900).outcomes).isEmpty();
    }
    assertThat(put(leader, "d", 900).reason)
        .isEqualTo("3 writes wait for their quorum, which is the limit");
    passMillis(leader, 1);
    assertThat(put(leader, "d", 2_000).outcomes).isEmpty();
    assertThat(put(leader, "e", 1).outcomes).containsExactly("TOO_MANY_WAITING");
    assertThat(put(leader, "e", 1).reason)
        .isEqualTo("unfinished requests fill their share of 6000 bytes of memory");
  }

  @Test
  void waitingRetriesHaveTheSameLimitAsWrites() {
    applyInherited("all", 3, 1);
    applyInherited("one", 1, 2);
    Leader leader = leadFollowersWithoutWrites();
    enters(leader, 1, 1);
    for (int i = 0; i < WAITING; i++) {
      assertThat(retry(leader, "all", 10).outcomes).isEmpty();
    }
    assertThat(retry(leader, "all", 10).outcomes).containsExactly("TOO_MANY_WAITING");
    assertThat(retry(leader, "one", 10).outcomes).containsExactly("CONFIRMED 1.2, 1 of 1");
    passMillis(leader, 10);
    assertThat(retry(leader, "all", 10).outcomes).isEmpty();
  }

  /** Proposes a write on the condition that the key exists, and collects its refusal. */
  private List<Refusal.Kind> replace(Leader leader, String key, long timeoutMillis) {
    RecordingWaiter waiter = new RecordingWaiter();
    leader
        .writes()
        .propose(
            TestRequests.write(
                Key.of(key),
                new byte[1],
                new Condition(EntityTags.ANY, null),
                1,
                nowNanos + timeoutMillis * MILLI,
                waiter),
            nowNanos);
    return waiter.refusals;
  }

  @Test
  void afterASuspensionAConditionFailsOnlyOnceALaterHeartbeatHasRenewedTheReadLease() {
    readLeaseNanos = 500 * MILLI;
    Leader leader = lead();
    enters(leader, 0, 1);
    assertThat(replace(leader, "k", 1)).containsExactly(Refusal.Kind.CONDITION_UNMET);
    passMillis(leader, 2);
    sleptMillis = 600;
    List<Refusal.Kind> hurried = replace(leader, "k", 1);
    List<Refusal.Kind> patient = replace(leader, "k", 100);
    enters(leader, 0, 1);
    assertThat(hurried).containsExactly(Refusal.Kind.NOT_LEADING);
    assertThat(patient).as("the heartbeat was sent before the suspension").isEmpty();
    enters(leader, 0, 1);
    assertThat(patient).containsExactly(Refusal.Kind.CONDITION_UNMET);
  }

  @Test
  void conditionFindsNoValueThatExpiredDuringASuspension() {
    applyInherited("other", 1, 1);
    state.apply(
        new Mutation(
            Key.of("lock"),
            new byte[1],
            EARLIER.epoch(),
            2,
            Attributes.expiring(1, BEGAN_MILLIS + 500)));
    Leader leader = lead();
    enters(leader, 0, 1);
    sleptMillis = 600;
    replace(leader, "lock", 1);
    assertThat(isDeleted("lock")).isTrue();
  }
}
