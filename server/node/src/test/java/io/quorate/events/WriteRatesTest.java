package io.quorate.events;

import static io.quorate.events.ObservedRole.FOLLOWER;
import static io.quorate.events.ObservedRole.LEADER;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.metrics.Durations;
import java.util.List;
import org.junit.jupiter.api.Test;

final class WriteRatesTest {
  private static final RoleSpan LEADING = new RoleSpan(0, LEADER, 1, "a", 0, 0, false);
  private static final RoleSpan FOLLOWING = new RoleSpan(0, FOLLOWER, 2, "b", 0, 0, false);

  private final Durations fast = new Durations();
  private final Durations slow = new Durations();
  private final WriteRates rates = new WriteRates(() -> List.of(fast.counts(), slow.counts()));

  @Test
  void eachSecondHasOnlyItsOwnWritesAndIdleSecondsAreLeftOut() {
    rates.sample(LEADING, 50, 1_100);
    fast.add(1_000_000);
    slow.add(7_000_000);
    rates.sample(LEADING, 52, 1_900);
    rates.sample(LEADING, 52, 2_000);
    rates.sample(LEADING, 53, 5_200);
    fast.add(400_000);
    rates.sample(LEADING, 53, 6_000);
    assertThat(rates.since(0))
        .containsExactly(
            new WriteSecond(1_000, "a", 2, false, new WriteSecond.Latency(4_000, 10_000)),
            new WriteSecond(5_000, "a", 1, false, new WriteSecond.Latency(400, 500)));
  }

  @Test
  void jumpOfTheVersionBetweenLeadersIsNotCounted() {
    rates.sample(LEADING, 50, 1_100);
    rates.sample(FOLLOWING, 9_000, 1_200);
    rates.sample(FOLLOWING, 9_003, 1_300);
    rates.sample(null, 20_000, 1_400);
    assertThat(rates.since(0)).containsExactly(new WriteSecond(1_000, "b", 3, true, null));
  }

  @Test
  void secondsAreBounded() {
    for (long second = 0; second < 2 * WriteRates.CAPACITY; second++) {
      rates.sample(FOLLOWING, second, second * 1_000);
    }
    assertThat(rates.since(0)).hasSize(WriteRates.CAPACITY);
  }
}
