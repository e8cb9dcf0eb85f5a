package io.quorate.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.data.Attributes;
import io.quorate.core.data.EpochState;
import io.quorate.core.data.Key;
import io.quorate.core.data.Leadership;
import io.quorate.core.data.Mutation;
import io.quorate.core.data.ProcessIdentity;
import io.quorate.core.data.Receipt;
import io.quorate.core.data.RequestId;
import io.quorate.core.data.SnapshotHead;
import io.quorate.core.follower.Follower;
import io.quorate.core.message.Append;
import io.quorate.core.message.Reply;
import io.quorate.core.message.SnapshotChunk;
import io.quorate.core.state.Capacity.Fit;
import io.quorate.core.state.NodeState;
import io.quorate.core.state.Replay;
import io.quorate.core.state.TestLimits;
import io.quorate.core.store.HeapRegions;
import io.quorate.core.store.ReceiptReserve;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A follower with a full store accepts writes that free or replace what it holds. */
final class FullFollowerTest {

  private static final ProcessIdentity PROCESS = new ProcessIdentity(7, 7);
  private static final Leadership FIRST = new Leadership(1, 11);
  private static final Leadership LATER = new Leadership(2, 22);
  private static final int STORE_BYTES = 12_500;
  private static final int KEYS = 40;
  private static final int CHUNK_BYTES = 300;

  /** Stages almost nothing, so that a full snapshot is soon installed in place. */
  private final NodeState state = new NodeState(1_000, STORE_BYTES, HeapRegions.NONE);

  private final Follower follower = new Follower(PROCESS, state, 1, 0, 0, 0);

  private static Mutation put(String key, long epoch, long version) {
    return new Mutation(Key.of(key), new byte[100], epoch, version);
  }

  private Reply.Verdict append(Mutation mutation) {
    Append append = new Append(FIRST, PROCESS, 0, 0, List.of(mutation));
    return follower.onAppend(append, 1).verdict();
  }

  /** Versions 1 to 40, each of a key of its own. */
  private void fillWithOldKeys() {
    follower.onHeartbeat(Cores.heartbeat(FIRST, PROCESS), 0);
    for (int version = 1; version <= KEYS; version++) {
      assertThat(append(put("old" + version, 1, version))).isEqualTo(Reply.Verdict.ACCEPTED);
    }
  }

  /**
   * In this snapshot, all earlier keys are deleted and their tombstones gone. Versions 101 to 140
   * are of other keys.
   */
  private static SnapshotHead ofOtherKeys(Leadership leadership) {
    return new SnapshotHead(
        leadership, 1, 200, 0, 100, new EpochState(leadership, 0, false, false, List.of()));
  }

  private Reply.Verdict sendChunk(Leadership leadership, int number) {
    Mutation entry = put("new" + number, leadership.epoch(), 101 + number);
    SnapshotHead head = ofOtherKeys(leadership);
    boolean last = number == KEYS - 1;
    SnapshotChunk chunk = new SnapshotChunk(head, PROCESS, number, last, List.of(entry));
    return follower.onSnapshot(chunk, 1).verdict();
  }

  private void acceptsFullSnapshot(Leadership leadership) {
    for (int number = 0; number < KEYS; number++) {
      assertThat(sendChunk(leadership, number)).as("%d", number).isEqualTo(Reply.Verdict.ACCEPTED);
      assertThat(state.store().sizeBytes()).isLessThan(STORE_BYTES + CHUNK_BYTES);
    }
    assertThat(state.isIntact()).isTrue();
    assertThat(state.appliedVersion()).isEqualTo(200);
    assertThat(state.store().keys()).isEqualTo(KEYS);
    assertThat(state.store().newest(Key.of("old1"))).isNull();
  }

  @Test
  void receiptsOfALargerLeaderDoNotGrowTheStoreWithoutBound() {
    fillWithOldKeys();
    Reply.Verdict verdict = Reply.Verdict.ACCEPTED;
    for (int version = KEYS + 1; version < 1_000 && verdict == Reply.Verdict.ACCEPTED; version++) {
      var receipt =
          new Receipt(new RequestId.Text("id" + version), new Receipt.Fingerprint(1, 2), 1, 0);
      var attributes = new Attributes(1, 0, false, 0, receipt, false);
      verdict = append(new Mutation(Key.of("old1"), new byte[100], 1, version, attributes));
    }

    long reserveBytes = ReceiptReserve.bytesFor(STORE_BYTES);
    assertThat(state.store().sizeBytes())
        .isBetween(STORE_BYTES + reserveBytes, STORE_BYTES + 2 * reserveBytes);

    var receipt = new Receipt(new RequestId.Text("later"), new Receipt.Fingerprint(1, 2), 1, 0);
    var delete =
        new Mutation(
            Key.of("old2"), null, 2, 2_000, new Attributes(1, 0, false, 0, receipt, false));
    var entered = new EpochState(LATER, 1_000, false, false, List.of());
    var head = new SnapshotHead(LATER, 1, 2_000, state.appliedVersion(), 0, entered);
    assertThat(state.capacity().check(new SnapshotChunk(head, PROCESS, 0, true, List.of(delete))))
        .as("a later leader's snapshot, after which the receipts can expire")
        .isEqualTo(Fit.FITS);
  }

  @Test
  void recoveryDropsTheReceiptsThatHadExpiredAndNoOthers() {
    Replay replay =
        state.replay(new TestLimits().receipts(1_000, 100).receiptReserveBytes(4_000).make());
    replay.voted(FIRST);
    replay.entered(new EpochState(FIRST, 0, false, false, List.of()));

    for (int millis = 1; millis <= 5_000; millis++) {
      var receipt =
          new Receipt(new RequestId.Text("id" + millis), new Receipt.Fingerprint(1, 2), 1, millis);
      replay.stored(
          new Mutation(
              Key.of("k"), null, 1, millis, new Attributes(1, 0, false, 0, receipt, false)));
      assertThat(state.store().receipts().size()).isBetween(Math.min(millis, 100), 115);
    }
  }

  @Test
  void fullSnapshotReplacesOldKeysWithinTheStoreLimit() {
    fillWithOldKeys();
    acceptsFullSnapshot(FIRST);
  }

  @Test
  void laterLeadersSnapshotReplacesOldKeysWithinTheStoreLimit() {
    fillWithOldKeys();
    state.voteFor(LATER);
    acceptsFullSnapshot(LATER);
  }

  @Test
  void recoveryOfAFullSnapshotStaysWithinTheStoreLimit() {
    Replay replay = state.replay();
    replay.voted(FIRST);
    replay.entered(new EpochState(FIRST, 0, false, false, List.of()));
    for (int version = 1; version <= KEYS; version++) {
      replay.stored(put("old" + version, 1, version));
    }
    replay.installStarted(ofOtherKeys(FIRST));
    replay.switchedToInPlace();
    for (int number = 0; number < KEYS; number++) {
      replay.snapshotMutation(put("new" + number, 1, 101 + number));
      replay.chunkReceived(number);
      assertThat(state.store().sizeBytes()).isLessThan(STORE_BYTES + CHUNK_BYTES);
    }
    replay.installed();
    assertThat(state.store().keys()).isEqualTo(KEYS);
  }

  @Test
  void nodeThatHasEvictedEntriesNoLongerClaimsItsPrefix() {
    fillWithOldKeys();
    for (int number = 0; number < KEYS - 1; number++) {
      assertThat(sendChunk(FIRST, number)).isEqualTo(Reply.Verdict.ACCEPTED);
    }
    state.voteFor(LATER);
    assertThat(state.appliedVersion()).isZero();
    assertThat(state.applied().last()).isEqualTo(KEYS);
  }

  @Test
  void lateAppendDoesNotCompleteASnapshotThatDroppedOldKeys() {
    fillWithOldKeys();
    for (int number = 0; number < KEYS - 1; number++) {
      assertThat(sendChunk(FIRST, number)).isEqualTo(Reply.Verdict.ACCEPTED);
    }
    assertThat(append(put("late", 1, KEYS + 1))).isEqualTo(Reply.Verdict.SEND_AGAIN);
    assertThat(state.appliedVersion()).isEqualTo(KEYS);
  }

  @Test
  void appendsDuringAFullSnapshotFitInTheStore() {
    fillWithOldKeys();
    for (int number = 0; number < 20; number++) {
      assertThat(sendChunk(FIRST, number)).isEqualTo(Reply.Verdict.ACCEPTED);
      assertThat(append(put("beside" + number, 1, 201 + number))).isEqualTo(Reply.Verdict.ACCEPTED);
    }
  }

  @Test
  void repeatedWritesOfOneKeyNeedCapacityOnlyForTheLast() {
    List<Mutation> writes = new ArrayList<>();
    for (int version = 1; version <= 2 * STORE_BYTES / 100; version++) {
      writes.add(put("same", 1, version));
    }
    assertThat(state.capacity().check(writes)).isEqualTo(Fit.FITS);
  }

  @Test
  void overfullStoreAcceptsDeletesAndOverwritesOfEqualSize() {
    state.apply(new Mutation(Key.of("a"), new byte[STORE_BYTES], 1, 1));
    assertThat(state.store().sizeBytes()).isGreaterThan(STORE_BYTES);
    assertThat(state.capacity().check(List.of(put("b", 1, 2)))).isEqualTo(Fit.FULL);
    assertThat(
            state.capacity().check(List.of(new Mutation(Key.of("a"), new byte[STORE_BYTES], 1, 2))))
        .isEqualTo(Fit.FITS);
    assertThat(state.capacity().check(List.of(new Mutation(Key.of("a"), null, 1, 2))))
        .isEqualTo(Fit.FITS);
  }
}
