package io.quorate.bench.peers;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class FaultTest {
  @Test
  void faultOfTheLeaderSparesTheFollowers() {
    assertThat(Fault.KILL_LEADER.victims(2, 3, 1)).containsExactly(2);
    assertThat(Fault.FREEZE_LEADER.victims(2, 3, 1)).containsExactly(2);
  }

  @Test
  void eachFollowerInTurnDiesWithTheLeader() {
    assertThat(
            IntStream.rangeClosed(1, 4)
                .mapToObj(round -> Fault.KILL_LEADER_AND_FOLLOWER.victims(3, 5, round)))
        .containsExactly(List.of(3, 0), List.of(3, 1), List.of(3, 2), List.of(3, 4));
  }
}
