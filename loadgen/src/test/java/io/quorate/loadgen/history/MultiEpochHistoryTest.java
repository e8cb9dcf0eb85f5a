package io.quorate.loadgen.history;

import static io.quorate.loadgen.history.Violation.Promise.CONVERGED;
import static io.quorate.loadgen.history.Violation.Promise.KEPT;
import static io.quorate.loadgen.history.Violation.Promise.LINEARIZABLE;
import static io.quorate.loadgen.history.Violation.Promise.MONOTONIC_READS;
import static io.quorate.loadgen.history.Violation.Promise.WRITTEN;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.loadgen.history.Operation.Outcome;
import org.junit.jupiter.api.Test;

/** Histories that span several epochs: correct ones, and ones with planted faults. */
final class MultiEpochHistoryTest {

  /** Two confirmed writes under one leader; later operations are under the next. */
  private static HistoryBuilder confirmedWritesThenNextEpoch() {
    return new HistoryBuilder().put(0, 1, "first", 1).put(2, 3, "second", 2).epoch(2);
  }

  @Test
  void everyVersionOfALaterEpochIsNewer() {
    HistoryBuilder lower =
        new HistoryBuilder()
            .put(0, 1, "first", 100)
            .epoch(2)
            .put(2, 3, "second", 5)
            .confirmedRead(4, 5, "second", 5)
            .finalRead(6, "leader", "second", 5);
    assertThat(lower.violations()).isEmpty();
  }

  @Test
  void unconfirmedWriteOfTheOldEpochMayVanish() {
    HistoryBuilder vanished =
        new HistoryBuilder()
            .put(0, 1, "first", 1)
            .unknown(2, "lost", 2)
            .unknown(3, null, 3)
            .confirmedRead(4, 5, "first", 1)
            .epoch(2)
            .put(6, 7, "second", 4)
            .confirmedRead(8, 9, "second", 4)
            .finalRead(10, "leader", "second", 4);
    assertThat(vanished.violations()).isEmpty();
  }

  @Test
  void unconfirmedWriteOfTheOldEpochMayStay() {
    HistoryBuilder stays =
        new HistoryBuilder()
            .put(0, 1, "first", 1)
            .unknown(2, "stays", 2)
            .confirmedRead(4, 5, "stays", 2)
            .finalRead(6, "leader", "stays", 2)
            .epoch(2)
            .write(7, 8, "other", "second", 3, Outcome.OK);
    assertThat(stays.violations()).isEmpty();
  }

  @Test
  void replacedLeaderMayAcceptWritesThatNobodyConfirms() {
    HistoryBuilder late =
        confirmedWritesThenNextEpoch()
            .put(4, 5, "third", 3)
            .epoch(1)
            .unknown(6, "by the old leader", 3)
            .localRead(7, "old leader", "a, epoch 1", "by the old leader", 3)
            .epoch(2)
            .confirmedRead(8, 9, "third", 3)
            .finalRead(10, "old leader", "third", 3);
    assertThat(late.violations()).isEmpty();
  }

  @Test
  void checkerFindsAWriteConfirmedByAReplacedLeader() {
    for (long readBegins : new long[] {4, 7}) {
      HistoryBuilder observed =
          confirmedWritesThenNextEpoch()
              .put(4, 5, "third", 3)
              .epoch(1)
              .unknown(6, "by the old leader", 3)
              .confirmedRead(readBegins, 8, "by the old leader", 3);
      assertThat(observed.violated())
          .as("read from %s on", readBegins)
          .containsExactly(LINEARIZABLE);
    }
    HistoryBuilder confirmed =
        confirmedWritesThenNextEpoch()
            .put(4, 5, "third", 3)
            .epoch(1)
            .put(6, 7, "by the old leader", 3);
    assertThat(confirmed.violated()).containsExactly(LINEARIZABLE);
  }

  @Test
  void emptyReadMayFollowALaterDeleteThanOneThatVanished() {
    HistoryBuilder sound =
        confirmedWritesThenNextEpoch()
            .epoch(1)
            .unknown(4, null, 8)
            .epoch(2)
            .delete(4, 9, 3)
            .confirmedRead(6, 7, null, 0)
            .epoch(1)
            .unknown(8, "by the old leader", 7);
    assertThat(sound.violations()).isEmpty();
  }

  @Test
  void checkerFindsAVersionReusedByAReplacedLeader() {
    HistoryBuilder again =
        confirmedWritesThenNextEpoch().put(4, 5, "third", 3).epoch(1).unknown(6, "again", 1);
    assertThat(again.violated()).contains(LINEARIZABLE);
  }

  @Test
  void checkerFindsAConfirmedWriteLostByAPromotion() {
    HistoryBuilder lost = confirmedWritesThenNextEpoch().epoch(1).confirmedRead(4, 5, "first", 1);
    assertThat(lost.violated()).containsExactly(LINEARIZABLE);
    HistoryBuilder inTheEnd =
        confirmedWritesThenNextEpoch().epoch(1).finalRead(4, "leader", "first", 1);
    assertThat(inTheEnd.violated()).containsExactly(KEPT);
    HistoryBuilder gone = confirmedWritesThenNextEpoch().finalRead(4, "leader", null, 0);
    assertThat(gone.violated()).containsExactly(KEPT);
  }

  @Test
  void checkerFindsAStaleReadFromAnOldLeader() {
    HistoryBuilder stale =
        confirmedWritesThenNextEpoch()
            .put(4, 5, "third", 1)
            .epoch(1)
            .confirmedRead(6, 7, "second", 2);
    assertThat(stale.violated()).containsExactly(LINEARIZABLE);
    assertThat(stale.violations().get(0).toString())
        .contains("put key = \"third\" ok 2.1", "confirmed read key = \"second\" at 1.2");
  }

  @Test
  void checkerFindsAVersionReusedByARestartedLeader() {
    HistoryBuilder reused =
        new HistoryBuilder()
            .put(0, 1, "first", 1)
            .unknown(2, "lost by the leader, held by a follower", 2)
            .write(4, 5, "other", "given again", 2, Outcome.OK);
    assertThat(reused.violated()).containsExactly(WRITTEN);
    HistoryBuilder ofOneKey =
        new HistoryBuilder().unknown(0, "held by a follower", 2).put(4, 5, "again", 2);
    assertThat(ofOneKey.violated()).containsExactly(WRITTEN);
  }

  @Test
  void checkerFindsAnEpochThatGoesBack() {
    HistoryBuilder back =
        confirmedWritesThenNextEpoch().put(4, 5, "third", 3).epoch(1).put(6, 7, "fourth", 9);
    assertThat(back.violated()).containsExactly(LINEARIZABLE);
  }

  @Test
  void nodeMayReturnAnOlderVersionOnlyAfterEnteringANewEpoch() {
    HistoryBuilder entered =
        confirmedWritesThenNextEpoch()
            .epoch(1)
            .unknown(4, "lost", 3)
            .localRead(5, "follower", "a, epoch 1", "lost", 3)
            .localRead(7, "follower", "a, epoch 2", "second", 2);
    assertThat(entered.violations()).isEmpty();
    HistoryBuilder stayed =
        confirmedWritesThenNextEpoch()
            .epoch(1)
            .unknown(4, "lost", 3)
            .localRead(5, "follower", "a, epoch 1", "lost", 3)
            .localRead(7, "follower", "a, epoch 1", "second", 2);
    assertThat(stayed.violated()).containsExactly(MONOTONIC_READS);
  }

  @Test
  void checkerFindsAWriteKeptOnlyByAnOldLeader() {
    HistoryBuilder kept =
        confirmedWritesThenNextEpoch()
            .epoch(1)
            .unknown(4, "of the old leader alone", 3)
            .finalRead(6, "new leader", "second", 2)
            .finalRead(7, "old leader", "of the old leader alone", 3);
    assertThat(kept.violated()).containsExactly(CONVERGED);
  }
}
