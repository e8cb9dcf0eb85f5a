package io.quorate.http.forward;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.data.Membership;
import io.quorate.core.data.ZoneSettings;
import io.quorate.http.TestFollower;
import io.quorate.http.text.Query;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class LaneSelectorTest {

  @ParameterizedTest
  @CsvSource({
    "timeout=1h, DEFAULT_QUORUM",
    "w=auto, DEFAULT_QUORUM",
    "w=zoned:2&zones=2, DEFAULT_QUORUM",
    "w=1, LOW_QUORUM",
    "zones=1, LOW_QUORUM",
    "w=majority, HIGH_QUORUM",
    "w=1&zones=3, ALL_FOLLOWERS",
    "W=all, ALL_FOLLOWERS",
    "w=4, ALL_FOLLOWERS",
    "zones=5, ALL_FOLLOWERS",
    "w=5, ALL_FOLLOWERS"
  })
  void writeIsComparedWithTheDefaultOfTwoFollowersInTwoZones(String query, Lane lane) {
    Membership fiveNodes = new TestFollower().membership().with(new ZoneSettings(2, ""));
    assertThat(LaneSelector.ofWrite(new Query(query), fiveNodes)).isEqualTo(lane);
  }

  @Test
  void anyQuorumMayNeedAllFollowersOfAnUnknownCluster() {
    assertThat(LaneSelector.ofWrite(new Query("w=1"), null)).isEqualTo(Lane.ALL_FOLLOWERS);
    assertThat(LaneSelector.ofWrite(Query.NONE, null)).isEqualTo(Lane.DEFAULT_QUORUM);
  }
}
