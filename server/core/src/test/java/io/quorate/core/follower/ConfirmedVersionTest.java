package io.quorate.core.follower;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.data.Leadership;
import io.quorate.core.data.ProcessIdentity;
import io.quorate.core.message.Heartbeat.SharedSettings;
import io.quorate.core.message.LeaderHealth;
import io.quorate.core.message.LeaderHeartbeat;
import io.quorate.core.message.LeaderHeartbeat.Floors;
import io.quorate.core.message.LeaderHeartbeat.Mandate;
import io.quorate.core.message.LeaderHeartbeat.Origin;
import io.quorate.core.message.LeaderHeartbeat.Progress;
import io.quorate.core.message.QuorumMarks;
import io.quorate.core.state.NodeState;
import org.junit.jupiter.api.Test;

/** A follower's watches deliver the writes through its confirmed version. */
final class ConfirmedVersionTest {

  private static final ProcessIdentity PROCESS = new ProcessIdentity(1, 1);

  private final Follower follower = new Follower(PROCESS, new NodeState(1 << 20), 1, 0, 0, 0);

  private void receiveHeartbeat(long epoch, long confirmedVersion) {
    follower.onHeartbeat(
        new LeaderHeartbeat(
            new Mandate(new Leadership(epoch, epoch), 0, Origin.ELECTED_UNCLEAN),
            PROCESS,
            new Progress(9, confirmedVersion, 0),
            Floors.NONE,
            new SharedSettings(1, 0),
            LeaderHealth.UNREPORTED,
            QuorumMarks.NONE),
        0);
  }

  @Test
  void lateHeartbeatTakesNoConfirmationBack() {
    receiveHeartbeat(1, 5);
    receiveHeartbeat(1, 2);
    assertThat(follower.confirmedVersion()).isEqualTo(5);
  }

  /** The new leader may have given the same versions to other writes. */
  @Test
  void confirmationsOfOneLeaderDoNotCoverTheWritesOfTheNext() {
    receiveHeartbeat(1, 5);
    receiveHeartbeat(2, 2);
    assertThat(follower.confirmedVersion()).isEqualTo(2);
  }
}
