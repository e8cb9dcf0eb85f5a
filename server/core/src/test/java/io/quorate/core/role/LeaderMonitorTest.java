package io.quorate.core.role;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.Cores;
import io.quorate.core.data.ProcessIdentity;
import io.quorate.core.identity.ClientAccess;
import io.quorate.core.message.LeaderHealth;
import io.quorate.core.state.AvailabilitySettings;
import io.quorate.core.state.NodeSettings;
import io.quorate.core.state.TestLimits;
import org.junit.jupiter.api.Test;

/** When a follower starts its pre-vote before the election timeout. */
final class LeaderMonitorTest {

  private static final long SHORT_READ_LEASE_NANOS = 500;

  private final LeaderMonitor monitor =
      new LeaderMonitor(
          new NodeSettings(
              new ProcessIdentity(1, 1),
              null,
              0,
              true,
              () -> true,
              1,
              2_000,
              2_000,
              new AvailabilitySettings(true, true, 0, SHORT_READ_LEASE_NANOS),
              new TestLimits().make(),
              Cores.WALL,
              () -> 22,
              "",
              ClientAccess.UNSPECIFIED));

  @Test
  void distantLeadersClosedConnectionStartsOneEarlyPreVote() {
    monitor.onHeartbeat(LeaderHealth.requesting(2 * SHORT_READ_LEASE_NANOS), 0);
    assertThat(monitor.tryEarlyPreVote()).isFalse();

    monitor.onDisconnected();
    assertThat(monitor.tryEarlyPreVote()).isTrue();
    assertThat(monitor.tryEarlyPreVote()).isFalse();
  }

  @Test
  void nearLeadersClosedConnectionStartsNone() {
    monitor.onHeartbeat(LeaderHealth.requesting(SHORT_READ_LEASE_NANOS), 0);
    monitor.onDisconnected();
    assertThat(monitor.tryEarlyPreVote()).isFalse();
  }
}
