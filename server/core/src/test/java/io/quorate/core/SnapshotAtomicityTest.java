package io.quorate.core;

import static io.quorate.core.Writes.mutation;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.data.Attributes;
import io.quorate.core.data.ClientSlot;
import io.quorate.core.data.Disk;
import io.quorate.core.data.EpochState;
import io.quorate.core.data.Key;
import io.quorate.core.data.Leadership;
import io.quorate.core.data.Mutation;
import io.quorate.core.data.ProcessIdentity;
import io.quorate.core.data.Receipt;
import io.quorate.core.data.RequestId;
import io.quorate.core.data.Revision;
import io.quorate.core.data.Sequence;
import io.quorate.core.data.SnapshotHead;
import io.quorate.core.follower.Follower;
import io.quorate.core.message.Reply;
import io.quorate.core.message.SnapshotChunk;
import io.quorate.core.replicate.FollowerProgress;
import io.quorate.core.replicate.OutgoingSnapshot;
import io.quorate.core.state.NodeState;
import io.quorate.core.state.Replay;
import io.quorate.core.state.SnapshotReader;
import io.quorate.core.store.Entry;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** A snapshot contains each batch completely, and takes effect only when it is complete. */
final class SnapshotAtomicityTest {

  private static final Leadership FIRST = new Leadership(1, 11);
  private static final Leadership LATER = new Leadership(3, 22);
  private static final EpochState LED = new EpochState(FIRST, 0, false, false, List.of());
  private static final Key A = Key.of("a");
  private static final Key B = Key.of("b");

  private final NodeState state = new NodeState(1 << 20);

  private void applyFirstWrite() {
    applyFirstWrite(state);
  }

  private static void applyFirstWrite(NodeState node) {
    node.voteFor(FIRST);
    node.enterEpoch(LED);
    node.apply(mutation("a", "before", 1, 1));
  }

  /** Everything that the reader has yet to send. */
  private static List<Mutation> remainingMutations(SnapshotReader reader) {
    List<Mutation> sent = new ArrayList<>();
    SnapshotChunk next;
    do {
      next = reader.nextChunk(new ProcessIdentity(1, 1));
      sent.addAll(next.mutations());
    } while (!next.last());
    return sent;
  }

  private long versionOf(Key key) {
    Entry held = state.store().newest(key);
    return held == null ? 0 : held.version();
  }

  @Test
  void incrementalSnapshotTakesEffectWithItsLastChunk() {
    applyFirstWrite();
    state.incoming().begin(new SnapshotHead(FIRST, 1, 3, 1, 0, LED));
    state.incoming().receiveMutation(mutation("a", "after", 1, 2));
    state.incoming().endChunk(0);
    assertThat(versionOf(A)).isEqualTo(1);
    assertThat(state.head().lastVersion()).isEqualTo(1);
    assertThat(state.store().isPartial()).isFalse();
    state.incoming().receiveMutation(mutation("b", "after", 1, 3));
    state.incoming().complete();
    assertThat(versionOf(A)).isEqualTo(2);
    assertThat(versionOf(B)).isEqualTo(3);
    assertThat(state.appliedVersion()).isEqualTo(3);
  }

  @Test
  void incompleteIncrementalSnapshotLeavesNoTrace() {
    applyFirstWrite();
    state.incoming().begin(new SnapshotHead(FIRST, 1, 3, 1, 0, LED));
    state.incoming().receiveMutation(mutation("a", "after", 1, 2));
    state.voteFor(LATER);
    assertThat(state.incoming().isInProgress()).isFalse();
    assertThat(versionOf(A)).isEqualTo(1);
    assertThat(state.head().lastVersion()).isEqualTo(1);
    assertThat(state.isIntact()).isTrue();
  }

  @Test
  void newerAppendSurvivesAnIncrementalSnapshot() {
    applyFirstWrite();
    state.incoming().begin(new SnapshotHead(FIRST, 1, 2, 1, 0, LED));
    state.incoming().receiveMutation(mutation("a", "shown", 1, 2));
    state.apply(mutation("a", "beside", 1, 3));
    state.incoming().complete();
    assertThat(versionOf(A)).isEqualTo(3);
  }

  @Test
  void fullSnapshotKeepsAnEntryThatIsAlsoAppended() {
    applyFirstWrite();
    state.incoming().begin(new SnapshotHead(FIRST, 1, 3, 0, 0, LED));
    state.incoming().receiveMutation(mutation("b", "shown", 1, 3));
    state.apply(mutation("b", "shown", 1, 3));
    state.incoming().complete();
    assertThat(versionOf(B)).isEqualTo(3);
    assertThat(state.store().newest(A)).as("not in the snapshot").isNull();
  }

  @Test
  void incompleteFullSnapshotLeavesAnEmptyNodeEmpty() {
    state.voteFor(FIRST);
    state.incoming().begin(new SnapshotHead(FIRST, 1, 3, 0, 0, LED));
    state.incoming().receiveMutation(mutation("a", "shown", 1, 2));
    assertThat(state.store().isPartial()).isTrue();
    assertThat(state.isIntact()).isFalse();
    state.voteFor(LATER);
    assertThat(state.store().newest(A)).isNull();
    assertThat(state.store().isPartial()).isFalse();
    assertThat(state.isIntact()).isTrue();
    assertThat(state.isEmpty()).isTrue();
    assertThat(state.store().keys()).isZero();
  }

  @Test
  void enteringTheEpochDirectlyAbandonsTheIncomingSnapshot() {
    state.voteFor(FIRST);
    state.incoming().begin(new SnapshotHead(FIRST, 1, 3, 0, 0, LED));
    state.enterEpoch(LED);
    assertThat(state.incoming().isInProgress()).isFalse();
    assertThat(state.store().isPartial()).isFalse();
    assertThat(state.isIntact()).isTrue();
  }

  @Test
  void followerRejectsASnapshotOlderThanItsState() {
    ProcessIdentity process = new ProcessIdentity(1, 1);
    Follower follower = new Follower(process, state, 1, 0, 0, 0);
    applyFirstWrite();
    state.apply(mutation("a", null, 1, 2));
    state.allowCollection(2);
    state.collectTombstones();
    var old = new SnapshotHead(FIRST, 1, 1, 0, 0, LED);
    var chunk = new SnapshotChunk(old, process, 0, true, List.of(mutation("a", "before", 1, 1)));
    assertThat(follower.onSnapshot(chunk, 0).verdict()).isEqualTo(Reply.Verdict.SEND_AGAIN);
    assertThat(state.store().newest(A)).as("deleted, and its tombstone collected").isNull();
    assertThat(state.incoming().isInProgress()).isFalse();
  }

  @Test
  void readerSendsABatchWrittenMeanwhileCompletely() {
    applyFirstWrite();
    state.apply(mutation("b", "before", 1, 2));
    var reader = new SnapshotReader(state, new SnapshotHead(FIRST, 1, 2, 0, 0, LED), 1);
    List<Mutation> sent = new ArrayList<>(reader.nextChunk(new ProcessIdentity(1, 1)).mutations());
    assertThat(sent).as("in the first chunk").hasSize(1);
    append(List.of(mutation("a", "x", 1, 3), mutation("b", "x", 1, 4)), reader);
    sent.addAll(remainingMutations(reader));
    assertThat(sent).extracting(Mutation::version).contains(3L, 4L);
    assertThat(sent).extracting(Mutation::key).filteredOn(sent.get(0).key()::equals).hasSize(2);
  }

  /** In the end, the newest entry of each key was sent. */
  @Test
  void readerSplitsBatchesWrittenMeanwhileIntoBoundedChunks() {
    applyFirstWrite();
    var reader = new SnapshotReader(state, new SnapshotHead(FIRST, 1, 1, 0, 0, LED), 1 << 16);
    Map<Key, Long> sent = new HashMap<>();
    for (int batch = 0; batch < 12; batch++) {
      append(batch(batch), reader);
    }
    SnapshotChunk next;
    int chunks = 0;
    do {
      next = reader.nextChunk(new ProcessIdentity(1, 1));
      next.mutations().forEach(each -> sent.merge(each.key(), each.version(), Math::max));
      assertThat(next.mutations().size()).as("of one chunk").isLessThan(2_000);
      if (chunks++ == 3) {
        append(
            List.of(mutation("key11999", "x", 1, 12_002), mutation("a", "x", 1, 12_003)), reader);
      }
    } while (!next.last());
    assertThat(sent).hasSize(12_001);
    sent.forEach((key, version) -> assertThat(version).as("%s", key).isEqualTo(versionOf(key)));
  }

  private void append(List<Mutation> write, SnapshotReader reader) {
    state.append(write, 1);
    reader.onAppended(write);
  }

  @Test
  void readerSendsAWriteTogetherWithItsReceipt() {
    applyFirstWrite();
    state.apply(mutation("b", "before", 1, 2));
    var reader = new SnapshotReader(state, new SnapshotHead(FIRST, 1, 2, 0, 0, LED), 1);
    Key alreadySent = reader.nextChunk(new ProcessIdentity(1, 1)).mutations().get(0).key();
    Mutation idempotent = withReceipt(alreadySent, 3);
    append(List.of(idempotent), reader);
    List<Mutation> sent = remainingMutations(reader);
    assertThat(sent).extracting(Mutation::version).endsWith(3L, 3L);
    assertThat(sent.get(2).attributes().receipt()).isEqualTo(idempotent.attributes().receipt());
  }

  @Test
  void readerSendsTheLastWriteOfASlotWithoutTrackingTheOthers() {
    applyFirstWrite();
    state.apply(mutation("b", "before", 1, 2));
    var reader = new SnapshotReader(state, new SnapshotHead(FIRST, 1, 2, 0, 0, LED), 1);
    Key alreadySent = reader.nextChunk(new ProcessIdentity(1, 1)).mutations().get(0).key();
    var receipt =
        new Receipt(new Sequence(new ClientSlot(1, 2, 3), 4), new Receipt.Fingerprint(1, 2), 1, 0);
    var write =
        List.of(
            new Mutation(
                alreadySent, new byte[0], 1, 3, new Attributes(1, 0, false, 0, receipt, false)));
    state.append(write, 1);
    assertThat(reader.onAppended(write)).isZero();
    assertThat(remainingMutations(reader)).extracting(Mutation::version).endsWith(3L, 3L);
  }

  private static Mutation withReceipt(Key key, long version) {
    var receipt = new Receipt(new RequestId.Text("once"), new Receipt.Fingerprint(1, 2), 1, 0);
    var attributes = new Attributes(1, 0, false, 0, receipt, false);
    return new Mutation(key, new byte[0], 1, version, attributes);
  }

  @Test
  void snapshotTooLargeToStageLeavesTheNodePartialUntilComplete() {
    NodeState small = new NodeState(1);
    applyFirstWrite(small);
    small.incoming().begin(new SnapshotHead(FIRST, 1, 3, 1, 0, LED));
    small.incoming().receiveMutation(mutation("a", "after", 1, 2));
    assertThat(small.store().isPartial()).isTrue();
    assertThat(small.isIntact()).isFalse();
    assertThat(small.head().lastVersion()).isEqualTo(2);
    small.incoming().receiveMutation(mutation("b", "after", 1, 3));
    small.incoming().complete();
    assertThat(small.store().isPartial()).isFalse();
    assertThat(small.isIntact()).isTrue();
    assertThat(small.store().keys()).isEqualTo(2);
  }

  @Test
  void inPlaceSnapshotIsAbandonedOnceAppendsOvertakeIt() {
    NodeState small = new NodeState(1);
    applyFirstWrite(small);
    small.incoming().begin(new SnapshotHead(FIRST, 1, 3, 1, 0, LED));
    small.incoming().receiveMutation(mutation("a", "after", 1, 4));
    small.apply(mutation("b", "beside", 1, 2));
    small.apply(mutation("b", "beside", 1, 3));
    assertThat(small.incoming().isInProgress())
        .as("the rest of a batch may still be missing")
        .isTrue();
    small.apply(mutation("a", "after", 1, 4));
    assertThat(small.incoming().isInProgress()).isFalse();
    assertThat(small.isIntact()).isTrue();
    assertThat(small.store().isPartial()).isFalse();
  }

  /** The node entered an epoch empty, and was receiving a snapshot when its leader failed. */
  @Test
  void pulledStateReplacesRemainsOfAnInPlaceSnapshot() {
    state.voteFor(FIRST);
    state.enterEpoch(LED);
    state.incoming().begin(new SnapshotHead(FIRST, 1, 1, 0, 0, LED));
    state.incoming().receiveMutation(withReceipt(B, 5));
    state.apply(mutation("a", "cut", 1, 4));
    state.voteFor(LATER);
    assertThat(versionOf(B)).as("kept in case no other node has more").isEqualTo(5);
    assertThat(state.isIntact()).isFalse();
    state.incoming().begin(new SnapshotHead(FIRST, 1, 3, 0, 0, LED));
    state.incoming().receiveMutation(mutation("a", "of another", 1, 3));
    state.incoming().complete();
    assertThat(versionOf(A)).isEqualTo(3);
    assertThat(versionOf(B)).isZero();
    assertThat(state.store().copyOfReceipts()).isEmpty();
    assertThat(state.appliedVersion()).isEqualTo(3);
    assertThat(state.head().appliedAbove().size()).isZero();
    assertThat(state.head().lastVersion()).isEqualTo(3);
    assertThat(state.epochState().leadership()).isEqualTo(FIRST);
    assertThat(state.isIntact()).isFalse();
  }

  /**
   * A node with one entry that began to install an incremental snapshot in place, and then voted
   * for another leadership.
   */
  private static NodeState nodeWithLostState(EpochState entered) {
    NodeState small = new NodeState(1);
    small.voteFor(FIRST);
    small.enterEpoch(entered);
    small.apply(mutation("a", "before", 1, 1));
    small.incoming().begin(new SnapshotHead(FIRST, 1, 3, 1, 0, LED));
    small.incoming().receiveMutation(mutation("b", "cut", 1, 3));
    small.voteFor(LATER);
    return small;
  }

  @Test
  void pulledStateReplacesRemainsOfAnInPlaceIncrementalSnapshot() {
    NodeState small = nodeWithLostState(LED);
    small.incoming().begin(new SnapshotHead(FIRST, 1, 1, 0, 0, LED));
    small.incoming().receiveMutation(mutation("a", "before", 1, 1));
    small.incoming().complete();
    assertThat(small.store().newest(B)).isNull();
    assertThat(small.appliedVersion()).isEqualTo(1);
  }

  /**
   * Writes that other voters hold above the most up-to-date state are merged in, and replace
   * nothing.
   */
  @Test
  void laterMergeAddsToThePulledState() {
    NodeState small = nodeWithLostState(LED);
    small.incoming().begin(new SnapshotHead(FIRST, 1, 0, 0, 0, LED));
    small.incoming().receiveMutation(mutation("a", "furthest", 1, 2));
    small.incoming().complete();
    small.incoming().begin(new SnapshotHead(FIRST, 2, 0, 0, 0, LED));
    small.incoming().receiveMutation(mutation("b", "merged", 1, 3));
    small.incoming().complete();
    assertThat(small.store().keys()).isEqualTo(2);
  }

  @Test
  void nodeThatLostItsStateAbandonsItsEpoch() {
    NodeState small = nodeWithLostState(LED);
    assertThat(small.epochState().isAbandoned()).isTrue();
    assertThat(small.epochState().leadership().epoch()).isEqualTo(1);
    assertThat(small.appliedVersion()).as("kept for a forced promotion").isEqualTo(1);
    assertThat(small.isUninitialised()).isFalse();
    assertThat(small.isEmpty()).isFalse();
    assertThat(small.history().holdsAllAfter(1)).isFalse();
  }

  @Test
  void historyContinuesAfterAnAbandonedSnapshotIntoAnEmptyNode() {
    state.voteFor(FIRST);
    state.incoming().begin(new SnapshotHead(FIRST, 1, 1_000, 0, 0, LED));
    state.incoming().receiveMutation(mutation("a", "shown", 1, 1_000));
    state.voteFor(LATER);
    state.enterEpoch(new EpochState(LATER, 990, false, false, List.of()));
    state.apply(mutation("a", "later", 3, 991));
    assertThat(state.history().holdsAllAfter(990)).isTrue();
    assertThat(versionOf(A)).isEqualTo(991);
  }

  @Test
  void recoveryDiscardsAnAbandonedIncrementalSnapshot() {
    Replay replay = replayOfPartialSnapshot(state);
    replay.chunkReceived(0);
    replay.voted(LATER);
    state.attach(Disk.NONE);
    assertThat(state.incoming().isInProgress()).isFalse();
    assertThat(versionOf(A)).isEqualTo(1);
    assertThat(state.head().lastVersion()).isEqualTo(1);
  }

  @Test
  void recoveryReadsFromTheLogWhetherASnapshotWasInstalledInPlace() {
    NodeState small = new NodeState(1);
    replayOfPartialSnapshot(small).voted(LATER);
    assertThat(small.isIntact()).isTrue();
    assertThat(small.epochState()).isEqualTo(LED);
    Replay replay = replayOfPartialSnapshot(state);
    replay.switchedToInPlace();
    replay.voted(LATER);
    assertThat(state.isIntact()).isFalse();
    assertThat(state.epochState().isAbandoned()).isTrue();
    assertThat(versionOf(A)).isEqualTo(2);
  }

  private static Replay replayOfPartialSnapshot(NodeState node) {
    Replay replay = node.replay();
    replay.voted(FIRST);
    replay.entered(LED);
    replay.stored(mutation("a", "before", 1, 1));
    replay.installStarted(new SnapshotHead(FIRST, 1, 3, 1, 0, LED));
    replay.snapshotMutation(mutation("a", "after", 1, 2));
    return replay;
  }

  /** The node starts an election after a restart, although it has lost its state. */
  @Test
  void nodeThatLostItsStateRemembersThatItLed() {
    NodeState small = nodeWithLostState(new EpochState(FIRST, 0, true, false, List.of()));
    assertThat(small.epochState().ledBySelf()).isTrue();
    small.incoming().begin(new SnapshotHead(FIRST, 1, 3, 0, 0, LED));
    small.incoming().complete();
    assertThat(small.epochState()).isEqualTo(new EpochState(FIRST, 0, true, false, List.of()));
  }

  /** Attempt 1 is installed in place, attempt 2 replaces it, and appends overtake both. */
  @Test
  void nodeIsCompleteOnceAppendsOvertakeBothSnapshotAttempts() {
    NodeState small = new NodeState(100);
    applyFirstWrite(small);
    small.incoming().begin(new SnapshotHead(FIRST, 1, 3, 1, 0, LED));
    small.incoming().receiveMutation(mutation("b", "x".repeat(200), 1, 2));
    small.incoming().begin(new SnapshotHead(FIRST, 2, 3, 1, 0, LED));
    assertThat(small.isIntact()).isFalse();
    small.apply(mutation("b", "x".repeat(200), 1, 2));
    small.apply(mutation("a", "after", 1, 3));
    assertThat(small.incoming().isInProgress()).isFalse();
    assertThat(small.isIntact()).isTrue();
  }

  @Test
  void historyRestartsAtTheForcedPromotionOfANodeThatLostItsState() {
    NodeState small = new NodeState(1);
    applyFirstWrite(small);
    Leadership second = new Leadership(2, 20);
    small.voteFor(second);
    small.incoming().begin(new SnapshotHead(second, 1, 9, 0, 0, LED));
    small.incoming().receiveMutation(mutation("b", "cut", 2, 8));
    small.voteFor(LATER);
    small.enterEpoch(new EpochState(LATER, 9, true, true, List.of()));
    assertThat(small.history().reachesBackTo(new Revision(2, 7))).isFalse();
    assertThat(small.history().reachesBackTo(new Revision(3, 9))).isTrue();
  }

  private void enterLaterEpochWithAnEmptySnapshot(long inherited) {
    state.voteFor(LATER);
    EpochState later =
        new EpochState(LATER, 1, false, false, List.of(new EpochState.Ancestor(FIRST, inherited)));
    state.incoming().begin(new SnapshotHead(LATER, 1, 1, 0, 0, later));
    state.incoming().complete();
  }

  @Test
  void historyOfAnEmptyClusterSurvivesAFailover() {
    state.voteFor(FIRST);
    state.enterEpoch(LED);
    enterLaterEpochWithAnEmptySnapshot(0);
    state.apply(mutation("a", "first", 3, 2));
    assertThat(state.history().reachesBackTo(Revision.NONE)).isTrue();
    assertThat(state.history().revisionAt(1)).isEqualTo(new Revision(FIRST.epoch(), 1));
    assertThat(state.history().revisionAt(2)).isEqualTo(new Revision(3, 2));
  }

  @Test
  void historyRestartsIfAnEmptySnapshotHidesACollectedDelete() {
    enterLaterEpochWithAnEmptySnapshot(1);
    assertThat(state.history().reachesBackTo(Revision.NONE)).isFalse();
  }

  @Test
  void historyRestartsIfAnEmptySnapshotDropsWrites() {
    applyFirstWrite();
    enterLaterEpochWithAnEmptySnapshot(0);
    assertThat(state.history().reachesBackTo(new Revision(1, 1))).isFalse();
  }

  @Test
  void leaderDropsAnInterruptedSnapshotAfterTooManyNewWrites() {
    applyFirstWrite();
    FollowerProgress follower = new FollowerProgress(0, "f0", 10);
    var head = new SnapshotHead(FIRST, 1, 1, 0, 0, LED);
    follower.interrupted = new OutgoingSnapshot(new SnapshotReader(state, head, 1));
    for (int batch = 0; batch < 100; batch++) {
      follower.onAppended(batch(batch));
    }
    assertThat(follower.interrupted).isNotNull();
    follower.onAppended(batch(100));
    assertThat(follower.interrupted).isNull();
  }

  private static List<Mutation> batch(int number) {
    List<Mutation> batch = new ArrayList<>();
    for (int i = 0; i < 1_000; i++) {
      batch.add(mutation("key" + (1_000 * number + i), "x", 1, 2 + 1_000 * number + i));
    }
    return batch;
  }
}
