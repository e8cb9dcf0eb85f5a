package io.quorate.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.data.EpochState;
import io.quorate.core.data.Leadership;
import io.quorate.core.data.Membership;
import io.quorate.core.data.ProcessIdentity;
import io.quorate.core.state.AvailabilitySettings;
import io.quorate.core.state.LeaderLimits;
import io.quorate.core.state.NodeSettings;
import io.quorate.core.state.NodeState;
import io.quorate.core.state.Replay;
import io.quorate.core.state.TestLimits;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** The configured leader followed another node when it stopped, and starts with new settings. */
final class ConfiguredSettingsTest {

  private static final LeaderLimits LIMITS = new TestLimits().make();
  private static final Leadership FOLLOWED = new Leadership(7, 11);
  private static final Membership STORED =
      new Membership(List.of("http://b", "http://a", "http://c"), 1, 1, 0, 0);
  private static final Membership CONFIGURED =
      new Membership(List.of("http://a", "http://b", "http://c"), 0, 2, 3, 4);

  private static @Nullable Membership atStart(boolean automatic) {
    NodeState state = new NodeState(LIMITS.backlogBytes());
    Replay replay = state.replay(LIMITS);
    replay.voted(FOLLOWED);
    replay.entered(new EpochState(FOLLOWED, 0, false, false, List.of()));
    replay.membership(STORED);
    NodeSettings settings =
        new NodeSettings(
            new ProcessIdentity(1, 2),
            CONFIGURED,
            2,
            true,
            () -> automatic,
            1,
            0,
            0,
            AvailabilitySettings.FIXED,
            LIMITS,
            Cores.WALL,
            () -> 22);
    new Node(settings, state, new NoOpOutbox(), () -> {}, 0).start(0);
    return state.membership();
  }

  @Test
  void configuredSettingsApplyWithAutomaticElections() {
    assertThat(atStart(true)).isEqualTo(new Membership(STORED.urls(), STORED.self(), 2, 3, 4));
  }

  @Test
  void storedSettingsApplyWithManualPromotion() {
    assertThat(atStart(false)).isEqualTo(STORED);
  }
}
