package io.quorate.log.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.data.EpochState;
import io.quorate.core.data.Leadership;
import io.quorate.core.data.SnapshotHead;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The epoch that {@code verify} prints for a directory. */
final class LatestRevisionFinderTest {

  private final LatestRevisionFinder newest = new LatestRevisionFinder();

  private static EpochState epochState(long epoch) {
    return new EpochState(new Leadership(epoch, 7), 20, false, false, List.of());
  }

  @Test
  void followerEntersAnEpochOnceItsSnapshotIsInstalled() {
    newest.entered(epochState(1));
    EpochState entered = epochState(9);
    newest.installStarted(new SnapshotHead(entered.leadership(), 1, 20, 0, 0, entered));
    assertThat(newest.epoch()).isEqualTo(1);
    newest.installed();
    assertThat(newest.epoch()).isEqualTo(9);
  }
}
