package io.quorate.loadgen.history;

import static io.quorate.loadgen.history.Violation.Promise.CONVERGED;
import static io.quorate.loadgen.history.Violation.Promise.KEPT;
import static io.quorate.loadgen.history.Violation.Promise.LINEARIZABLE;
import static io.quorate.loadgen.history.Violation.Promise.MONOTONIC_READS;
import static io.quorate.loadgen.history.Violation.Promise.NOT_APPLIED_UNSEEN;
import static io.quorate.loadgen.history.Violation.Promise.WRITTEN;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.loadgen.history.Operation.Outcome;
import org.junit.jupiter.api.Test;

/** Plants each kind of violation: the checker must find that one, and no other. */
final class PlantedFaultsTest {

  private static HistoryBuilder twoWrites() {
    return new HistoryBuilder().put(0, 1, "first", 1).put(2, 3, "second", 2);
  }

  @Test
  void checkerFindsAStaleConfirmedRead() {
    HistoryBuilder stale = twoWrites().confirmedRead(4, 5, "first", 1);
    assertThat(stale.violated()).containsExactly(LINEARIZABLE);
    assertThat(stale.violations().get(0).toString())
        .contains("put key = \"second\" ok 1.2", "confirmed read key = \"first\" at 1.1");
  }

  @Test
  void checkerFindsAReadOlderThanAnEarlierRead() {
    HistoryBuilder back =
        new HistoryBuilder()
            .put(0, 1, "first", 1)
            .put(2, 20, "second", 2)
            .confirmedRead(4, 5, "second", 2)
            .confirmedRead(6, 7, "first", 1);
    assertThat(back.violated()).containsExactly(LINEARIZABLE);
  }

  @Test
  void checkerFindsAReadThatMissesAConfirmedWrite() {
    HistoryBuilder hidden = new HistoryBuilder().put(0, 1, "first", 1).confirmedRead(2, 3, null, 0);
    assertThat(hidden.violated()).containsExactly(LINEARIZABLE);
  }

  @Test
  void checkerFindsAnEmptyReadAfterAPutNewerThanAllDeletes() {
    HistoryBuilder undone =
        new HistoryBuilder()
            .put(0, 1, "first", 1)
            .delete(2, 3, 2)
            .put(4, 5, "third", 3)
            .confirmedRead(6, 7, null, 0);
    assertThat(undone.violated()).containsExactly(LINEARIZABLE);
  }

  @Test
  void checkerFindsAnEmptyReadBeforeTheDeleteWasSent() {
    HistoryBuilder early =
        new HistoryBuilder().put(0, 1, "first", 1).confirmedRead(2, 3, null, 0).delete(4, 5, 2);
    assertThat(early.violated()).containsExactly(LINEARIZABLE);
    HistoryBuilder earlyWithoutResponse =
        new HistoryBuilder().put(0, 1, "first", 1).confirmedRead(2, 3, null, 0).unknown(4, null, 0);
    assertThat(earlyWithoutResponse.violated()).containsExactly(LINEARIZABLE);
  }

  @Test
  void checkerFindsAConfirmedWriteLostToARefusedDelete() {
    HistoryBuilder gone =
        new HistoryBuilder()
            .put(0, 1, "first", 1)
            .refused(2, 3, null)
            .finalRead(9, "follower", null, 0);
    assertThat(gone.violated()).containsExactly(KEPT);
  }

  @Test
  void checkerFindsALaterWriteWithALowerVersion() {
    HistoryBuilder lower = new HistoryBuilder().put(0, 1, "first", 2).put(2, 3, "second", 1);
    assertThat(lower.violated()).containsExactly(LINEARIZABLE);
    HistoryBuilder lowerUnconfirmed =
        new HistoryBuilder().put(0, 1, "first", 2).unknown(2, "second", 1);
    assertThat(lowerUnconfirmed.violated()).containsExactly(LINEARIZABLE);
  }

  @Test
  void checkerFindsAWriteThatVanishesAfterAConfirmedRead() {
    HistoryBuilder dirty =
        new HistoryBuilder()
            .put(0, 1, "first", 1)
            .unknown(2, "dirty", 2)
            .confirmedRead(3, 4, "dirty", 2)
            .confirmedRead(5, 6, "first", 1);
    assertThat(dirty.violated()).containsExactly(LINEARIZABLE);
    HistoryBuilder goneInTheEnd =
        new HistoryBuilder()
            .put(0, 1, "first", 1)
            .unknown(2, "dirty", 2)
            .confirmedRead(3, 4, "dirty", 2)
            .finalRead(5, "leader", "first", 1);
    assertThat(goneInTheEnd.violated()).containsExactly(KEPT);
  }

  @Test
  void checkerFindsAnUndoneDelete() {
    HistoryBuilder undone =
        new HistoryBuilder().put(0, 1, "first", 1).delete(2, 3, 2).confirmedRead(4, 5, "first", 1);
    assertThat(undone.violated()).containsExactly(LINEARIZABLE);
    HistoryBuilder undoneInTheEnd =
        new HistoryBuilder()
            .put(0, 1, "first", 1)
            .delete(2, 3, 2)
            .finalRead(4, "leader", "first", 1);
    assertThat(undoneInTheEnd.violated()).containsExactly(KEPT);
  }

  @Test
  void checkerFindsAVersionThatGoesBackOnANode() {
    HistoryBuilder back =
        twoWrites()
            .localRead(4, "follower", "a", "second", 2)
            .localRead(6, "follower", "a", "first", 1);
    assertThat(back.violated()).containsExactly(MONOTONIC_READS);
    HistoryBuilder vanished =
        twoWrites()
            .localRead(4, "follower", "a", "second", 2)
            .localRead(6, "follower", "a", null, 0);
    assertThat(vanished.violated()).containsExactly(MONOTONIC_READS);
    HistoryBuilder undone =
        new HistoryBuilder()
            .put(0, 1, "first", 1)
            .delete(2, 3, 2)
            .localRead(4, "follower", "a", "first", 1)
            .localRead(6, "follower", "a", null, 0)
            .localRead(8, "follower", "a", "first", 1);
    assertThat(undone.violated()).containsExactly(MONOTONIC_READS);
  }

  @Test
  void checkerFindsAVisibleRefusedWrite() {
    HistoryBuilder local =
        new HistoryBuilder().refused(0, 1, "refused").localRead(2, "follower", "a", "refused", 1);
    assertThat(local.violated()).containsExactly(NOT_APPLIED_UNSEEN);
    HistoryBuilder inTheEnd =
        new HistoryBuilder().refused(0, 1, "refused").finalRead(2, "leader", "refused", 1);
    assertThat(inTheEnd.violated()).containsExactly(NOT_APPLIED_UNSEEN);
    HistoryBuilder deleted =
        new HistoryBuilder().put(0, 1, "first", 1).refused(2, 3, null).confirmedRead(4, 5, null, 0);
    assertThat(deleted.violated()).containsExactly(LINEARIZABLE);
  }

  @Test
  void checkerFindsAValueThatNobodyWrote() {
    assertThat(twoWrites().localRead(4, "follower", "a", "third", 3).violated())
        .containsExactly(WRITTEN);
    HistoryBuilder ofAnotherKey =
        new HistoryBuilder()
            .write(0, 1, "other", "elsewhere", 1, Outcome.OK)
            .confirmedRead(2, 3, "elsewhere", 2);
    assertThat(ofAnotherKey.violated()).containsExactly(WRITTEN);
  }

  @Test
  void checkerFindsAValueReadBeforeItWasWritten() {
    HistoryBuilder future =
        new HistoryBuilder().localRead(0, "follower", "a", "first", 1).put(5, 6, "first", 1);
    assertThat(future.violated()).containsExactly(WRITTEN);
  }

  @Test
  void checkerFindsAVersionWithTwoValues() {
    HistoryBuilder twoValues =
        new HistoryBuilder()
            .put(0, 5, "first", 1)
            .unknown(0, "second", 0)
            .localRead(6, "f", "a", "second", 1);
    assertThat(twoValues.violated()).containsExactly(WRITTEN);
    HistoryBuilder ofADelete = twoWrites().delete(4, 5, 3).localRead(6, "f", "a", "second", 3);
    assertThat(ofADelete.violated()).containsExactly(WRITTEN);
    HistoryBuilder twoWrites =
        new HistoryBuilder().put(0, 1, "first", 1).write(0, 1, "other", "second", 1, Outcome.OK);
    assertThat(twoWrites.violated()).containsExactly(WRITTEN);
  }

  @Test
  void checkerFindsAValueWithTwoVersions() {
    assertThat(twoWrites().localRead(4, "follower", "a", "second", 3).violated())
        .containsExactly(WRITTEN);
    assertThat(twoWrites().localRead(4, "follower", "a", "second", 0).violated())
        .containsExactly(WRITTEN);
  }

  @Test
  void checkerFindsAnAcknowledgedWriteWithoutAVersion() {
    HistoryBuilder lost = twoWrites().put(4, 5, "third", 0).finalRead(9, "leader", "second", 2);
    assertThat(lost.violated()).containsExactly(WRITTEN);
    HistoryBuilder undone = twoWrites().delete(4, 5, 0).confirmedRead(6, 7, "second", 2);
    assertThat(undone.violated()).containsExactly(WRITTEN);
  }

  @Test
  void checkerFindsALostConfirmedWrite() {
    assertThat(twoWrites().finalRead(9, "leader", "first", 1).violated()).containsExactly(KEPT);
    assertThat(twoWrites().finalRead(9, "leader", null, 0).violated()).containsExactly(KEPT);
    HistoryBuilder behindADelete =
        new HistoryBuilder().delete(0, 1, 1).put(2, 3, "second", 2).finalRead(4, "leader", null, 0);
    assertThat(behindADelete.violated()).containsExactly(KEPT);
  }

  @Test
  void checkerFindsNodesThatDifferInTheEnd() {
    HistoryBuilder differ =
        twoWrites()
            .unknown(4, "third", 3)
            .finalRead(8, "leader", "third", 3)
            .finalRead(9, "follower", "second", 2);
    assertThat(differ.violated()).containsExactly(CONVERGED);
    HistoryBuilder absent =
        new HistoryBuilder()
            .unknown(4, "third", 3)
            .finalRead(8, "leader", "third", 3)
            .finalRead(9, "follower", null, 0);
    assertThat(absent.violated()).containsExactly(CONVERGED);
  }
}
