package io.quorate.http.forward;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.data.Membership;
import io.quorate.core.data.ZoneSettings;
import io.quorate.http.TestFollower;
import io.quorate.http.text.Query;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class LaneSelectorTest {

  private final Membership fiveNodes =
      new TestFollower().membership().with(new ZoneSettings(2, ""));

  @ParameterizedTest
  @CsvSource({
    "timeout=1h, DEFAULT_QUORUM, 0, 0",
    "w=auto, DEFAULT_QUORUM, 0, 0",
    "w=2&zones=2, DEFAULT_QUORUM, 0, 0",
    "w=0, LOW_QUORUM, 0, 1",
    "w=0&zones=2, LOW_QUORUM, 0, 2",
    "w=1, LOW_QUORUM, 1, 2",
    "zones=1, LOW_QUORUM, 2, 1",
    "w=majority, HIGH_QUORUM, 3, 2",
    "w=1&zones=3, HIGH_QUORUM, 1, 3",
    "zones=5, HIGH_QUORUM, 2, 5"
  })
  void writeIsComparedWithTheDefaultOfTwoFollowersInTwoZones(
      String query, Lane.Kind kind, int followers, int zones) {
    assertThat(LaneSelector.ofWrite(new Query(query), fiveNodes))
        .isEqualTo(new Lane(kind, followers, zones));
  }

  @ParameterizedTest
  @ValueSource(strings = {"W=all", "w=4", "w=all&zones=1", "w=5"})
  void writesThatNeedAllFollowersShareALane(String query) {
    assertThat(LaneSelector.ofWrite(new Query(query), fiveNodes)).isEqualTo(Lane.ALL_FOLLOWERS);
  }

  @Test
  void anyQuorumMayNeedAllFollowersOfAnUnknownCluster() {
    assertThat(LaneSelector.ofWrite(new Query("w=1"), null)).isEqualTo(Lane.ALL_FOLLOWERS);
    assertThat(LaneSelector.ofWrite(Query.NONE, null)).isEqualTo(Lane.DEFAULT_QUORUM);
  }
}
