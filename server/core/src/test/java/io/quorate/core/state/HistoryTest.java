package io.quorate.core.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.Writes;
import io.quorate.core.data.Attributes;
import io.quorate.core.data.Key;
import io.quorate.core.data.Mutation;
import io.quorate.core.data.Revision;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class HistoryTest {

  private static final int LIMIT_BYTES = 10_000;

  private final History history = new History(LIMIT_BYTES);

  private static Mutation put(long epoch, long version) {
    return Writes.mutation("key" + version, "value", epoch, version);
  }

  private void applied(long epoch, long version, long through) {
    history.applied(List.of(put(epoch, version)), epoch, through);
  }

  /** One write of several mutations, from this version on. */
  private static List<Mutation> batch(long first, int size) {
    List<Mutation> write = new ArrayList<>();
    for (int i = 0; i < size; i++) {
      Attributes attributes = new Attributes(0, 0, false, size - 1 - i, null, false);
      write.add(new Mutation(Key.of("key" + i), new byte[100], 1, first + i, attributes));
    }
    return write;
  }

  private List<Revision> revisionsAfter(Revision after) {
    Backlog writes = history.backlog();
    return LongStream.rangeClosed(
            history.positionOf(after) + 1, Math.max(history.positionOf(after), writes.last()))
        .filter(version -> writes.key(version) != null)
        .mapToObj(history::revisionAt)
        .toList();
  }

  @Test
  void earlyWriteIsPutInVersionOrder() {
    history.advance(1, 0);
    applied(1, 1, 1);
    applied(1, 3, 1);
    assertThat(history.backlog().last()).isEqualTo(1);
    applied(1, 2, 3);
    assertThat(revisionsAfter(Revision.NONE))
        .containsExactly(new Revision(1, 1), new Revision(1, 2), new Revision(1, 3));
    assertThat(history.reachesBackTo(Revision.NONE)).isTrue();
  }

  /** A snapshot delivered every write, more than the history keeps, and was then abandoned. */
  @Test
  void historyRestartsWhenACutRemovesAllThatItHeld() {
    history.advance(1, 10);
    LongStream.range(11, 1_000).forEach(version -> history.append(put(1, version), 0));
    assertThat(history.backlog().first()).isGreaterThan(12);
    history.truncateAfter(10);
    assertThat(history.holdsAllAfter(10)).isTrue();
    assertThat(history.beginning()).isEqualTo(new Revision(1, 10));
    applied(1, 11, 11);
    assertThat(revisionsAfter(new Revision(1, 10))).containsExactly(new Revision(1, 11));
  }

  @Test
  void versionsMissingWhenAnEpochBeginsAreSkipped() {
    history.advance(1, 0);
    applied(1, 1, 1);
    applied(1, 3, 1);
    history.advance(2, 4);
    history.append(put(2, 5), 1);
    assertThat(revisionsAfter(Revision.NONE))
        .containsExactly(new Revision(1, 1), new Revision(1, 3), new Revision(2, 5));
    assertThat(history.restarts()).isZero();
    assertThat(revisionsAfter(new Revision(1, 3))).containsExactly(new Revision(2, 5));
  }

  @Test
  void revisionFromALostForkMapsToTheStartOfTheNextEpoch() {
    history.advance(1, 0);
    applied(1, 1, 1);
    history.advance(3, 2);
    history.append(put(3, 3), 1);
    assertThat(revisionsAfter(new Revision(1, 900))).containsExactly(new Revision(3, 3));
    assertThat(revisionsAfter(new Revision(2, 1))).containsExactly(new Revision(3, 3));
    assertThat(revisionsAfter(new Revision(3, 1))).containsExactly(new Revision(3, 3));
    assertThat(revisionsAfter(new Revision(4, 0))).isEmpty();
  }

  @Test
  void historyBeginsAfterWritesItDidNotSee() {
    history.advance(1, 0);
    applied(1, 1, 1);
    history.markGap(7);
    history.advance(1, 7);
    applied(1, 8, 8);
    assertThat(history.reachesBackTo(new Revision(1, 6))).isFalse();
    assertThat(history.reachesBackTo(new Revision(1, 7))).isTrue();
    assertThat(revisionsAfter(new Revision(1, 7))).containsExactly(new Revision(1, 8));
  }

  @Test
  void historyBeginsAfterEarlyWritesThatWereDroppedForTheLimit() {
    history.advance(1, 0);
    for (long version = 2; version <= 400; version++) {
      applied(1, version, 0);
    }
    applied(1, 1, 400);
    assertThat(history.reachesBackTo(Revision.NONE)).isFalse();
    List<Revision> held = revisionsAfter(history.beginning());
    assertThat(held).hasSizeBetween(100, 200);
    assertThat(held.get(held.size() - 1)).isEqualTo(new Revision(1, 400));
    assertThat(held.get(0).version()).isEqualTo(401 - held.size());
  }

  @Test
  void cutRemovesWritesOfAnAbandonedSnapshot() {
    history.advance(1, 0);
    applied(1, 1, 1);
    history.append(put(1, 2), 0);
    history.append(put(2, 4), 0);
    history.truncateAfter(1);
    applied(1, 2, 2);
    assertThat(revisionsAfter(Revision.NONE))
        .containsExactly(new Revision(1, 1), new Revision(1, 2));
    assertThat(history.backlog().get(4)).isNull();
  }

  @Test
  void gapAfterAnAbandonedSnapshotBelongsToTheEnteredEpoch() {
    history.advance(1, 4);
    history.advance(2, 4);
    history.append(put(2, 5), 0);
    history.truncateAfter(4);
    history.markGap(68);
    history.advance(2, 68);
    assertThat(history.beginning()).isEqualTo(new Revision(2, 68));
    assertThat(history.reachesBackTo(new Revision(1, 70))).isFalse();
  }

  @Test
  void longGapOfMissingVersionsUsesNoMemory() {
    history.advance(1, 0);
    applied(1, 1, 1);
    history.advance(2, 50_000_000_000L);
    history.append(put(2, 50_000_000_001L), 1);
    assertThat(history.reachesBackTo(new Revision(1, 1))).isFalse();
    assertThat(revisionsAfter(history.beginning()))
        .containsExactly(new Revision(2, 50_000_000_001L));
  }

  @Test
  void historyNeverBeginsWithinABatch() {
    history.advance(1, 0);
    for (long first = 1; first < 300; first += 10) {
      history.applied(batch(first, 10), 1, first + 9);
      assertThat(history.beginning().version() % 10).isZero();
    }
    assertThat(history.beginning().version()).isPositive();
  }

  @Test
  void newestBatchIsKeptCompletelyHoweverLarge() {
    history.advance(1, 0);
    applied(1, 1, 1);
    history.applied(batch(2, 100), 1, 101);
    assertThat(history.backlog().first()).isEqualTo(2);
    assertThat(history.backlog().sizeBytes()).isGreaterThan(LIMIT_BYTES);
    assertThat(revisionsAfter(new Revision(1, 1))).hasSize(100);
    applied(1, 102, 102);
    assertThat(history.backlog().sizeBytes()).isLessThanOrEqualTo(LIMIT_BYTES);
    assertThat(history.backlog().last()).isEqualTo(102);
  }

  @Test
  void earlyWritesCountTowardsTheLimit() {
    history.advance(1, 0);
    long version = 0;
    while (history.reachesBackTo(Revision.NONE)) {
      version++;
      applied(1, version, version);
    }
    long through = version;
    for (version += 2; version < through + 60; version++) {
      applied(1, version, through);
      assertThat(history.sizeBytes()).isLessThanOrEqualTo(LIMIT_BYTES);
    }
    assertThat(history.holdsAllAfter(through)).isTrue();
    applied(1, through + 1, version - 1);
    assertThat(history.sizeBytes()).isBetween(LIMIT_BYTES - 200L, (long) LIMIT_BYTES);
    assertThat(history.backlog().last()).isEqualTo(version - 1);
    assertThat(history.restarts()).isZero();
  }

  /** Writes 2 to 100 take more than half of the limit. */
  @ParameterizedTest
  @CsvSource({"true,true", "true,false", "false,true", "false,false"})
  void writeFromBothASnapshotAndAnAppendCountsOnce(boolean snapshotFirst, boolean abandoned) {
    history.advance(1, 0);
    applied(1, 1, 1);
    Runnable snapshot =
        () -> LongStream.rangeClosed(2, 100).forEach(each -> history.append(put(1, each), 0));
    Runnable appends = () -> LongStream.rangeClosed(3, 100).forEach(each -> applied(1, each, 1));

    (snapshotFirst ? snapshot : appends).run();
    assertThat(history.sizeBytes()).isGreaterThan(LIMIT_BYTES / 2);
    (snapshotFirst ? appends : snapshot).run();
    if (abandoned) {
      history.truncateAfter(1);
      applied(1, 2, 100);
    } else {
      history.advance(1, 100);
    }

    assertThat(history.reachesBackTo(Revision.NONE)).isTrue();
    assertThat(revisionsAfter(Revision.NONE)).hasSize(100);
    assertThat(history.sizeBytes()).isEqualTo(history.backlog().sizeBytes());
  }

  @Test
  void earlyWritesThatASnapshotRepeatsAreBoundedToo() {
    history.advance(1, 0);
    LongStream.rangeClosed(1, 1_000).forEach(version -> history.append(put(1, version), 0));
    LongStream.rangeClosed(2, 1_000).forEach(version -> applied(1, version, 0));

    assertThat(history.aheadAfter(0).stream().mapToLong(Mutation::sizeBytes).sum())
        .isBetween(LIMIT_BYTES - 200L, (long) LIMIT_BYTES);
    history.advance(1, 1_000);
    assertThat(history.restarts()).isZero();
    assertThat(history.sizeBytes()).isBetween(LIMIT_BYTES - 200L, (long) LIMIT_BYTES);
  }

  /** The snapshot has smaller writes of another epoch under the versions that are ahead. */
  @Test
  void limitHoldsAfterASnapshotIsAbandoned() {
    history.advance(1, 0);
    LongStream.rangeClosed(1, 60).forEach(version -> applied(1, version, version));
    LongStream.rangeClosed(61, 110).forEach(version -> history.append(put(2, version), 0));
    history.applied(batch(62, 48), 1, 60);
    assertThat(history.backlog().first()).isEqualTo(1);

    history.truncateAfter(60);

    assertThat(history.sizeBytes()).isBetween(LIMIT_BYTES - 200L, (long) LIMIT_BYTES);
    assertThat(history.backlog().first()).isGreaterThan(1);
  }

  @Test
  void shrinkingFirstDropsTheWritesThatAreHeldTwice() {
    history.advance(1, 0);
    LongStream.rangeClosed(1, 100).forEach(version -> history.append(put(1, version), 0));
    long once = history.heapBytes();
    LongStream.rangeClosed(2, 100).forEach(version -> applied(1, version, 0));

    history.shrinkTo(once + 1_000);
    assertThat(history.heapBytes()).isLessThanOrEqualTo(once + 1_000);
    history.advance(1, 100);

    assertThat(revisionsAfter(Revision.NONE)).hasSize(100);
  }

  @Test
  void earlyBatchIsDroppedCompletely() {
    history.advance(1, 0);
    history.applied(batch(2, 40), 1, 0);
    history.applied(batch(42, 40), 1, 0);
    applied(1, 1, 81);
    assertThat(history.beginning()).isEqualTo(new Revision(1, 41));
    assertThat(revisionsAfter(history.beginning())).hasSize(40);
  }

  @Test
  void shrinkingDropsTheOldestWritesButKeepsAnEighthOfTheLimit() {
    history.advance(1, 0);
    for (long version = 1; version <= 200; version++) {
      applied(1, version, version);
    }
    long first = history.backlog().first();
    long half = history.heapBytes() - LIMIT_BYTES / 4;

    history.shrinkTo(half);
    assertThat(history.heapBytes()).isBetween(half / 2, half);
    assertThat(history.backlog().first()).isGreaterThan(first);

    history.shrinkTo(0);
    assertThat(history.sizeBytes()).isBetween(LIMIT_BYTES / 8L - 100, LIMIT_BYTES / 8L);
    assertThat(history.heapBytes()).isLessThan(LIMIT_BYTES / 4);
    for (long version = history.backlog().first(); version <= 200; version++) {
      assertThat(history.backlog().key(version)).isEqualTo(Key.of("key" + version));
    }
  }

  @Test
  void writesThatShrinkingDropsAheadOfAGapAreNotClaimedLater() {
    history.advance(1, 0);
    for (long version = 2; version <= 100; version++) {
      applied(1, version, 0);
    }

    history.shrinkTo(0);
    applied(1, 1, 100);

    assertThat(history.holdsAllAfter(1)).isFalse();
    assertThat(history.holdsAllAfter(95)).isTrue();
  }
}
