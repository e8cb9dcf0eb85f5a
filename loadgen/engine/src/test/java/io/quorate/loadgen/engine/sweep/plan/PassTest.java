package io.quorate.loadgen.engine.sweep.plan;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.charts.Sweep;
import io.quorate.loadgen.engine.load.Quota;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class PassTest {

  private static final List<Pass> LIGHT =
      Pass.of(Sweep.Load.LIGHT, List.of(1, 2, 3), 1, true, false);

  @Test
  void onlyLoadsWithAPredictionHaveABaseline() {
    assertThat(LIGHT.stream().map(Pass::label))
        .startsWith("w=1 light", "w=1 light no delay", "w=2 light")
        .hasSize(6);
    assertThat(Pass.of(Sweep.Load.LOADED, List.of(1, 2), 1, true, false).stream().map(Pass::label))
        .containsExactly("w=1 loaded", "w=2 loaded");
  }

  @Test
  void shuffledOrderDependsOnTheSeedAloneAndChangesTheDelayOnce() {
    Random random = new Random(5);
    Random same = new Random(5);
    Set<Pass> firsts = new HashSet<>();
    for (int cycle = 0; cycle < 100; cycle++) {
      List<Pass> order = Pass.shuffled(LIGHT, random);

      assertThat(order)
          .containsExactlyInAnyOrderElementsOf(LIGHT)
          .isEqualTo(Pass.shuffled(LIGHT, same));
      assertThat(order.subList(0, 3)).extracting(Pass::delay).containsOnly(order.get(0).delay());
      firsts.add(order.get(0));
    }
    assertThat(firsts).hasSameSizeAs(LIGHT);
  }

  @Test
  void partsOfAQuotaAddUpToIt() {
    assertThat(
            IntStream.range(0, 7)
                .mapToLong(part -> Quota.ofWrites(100).part(part, 7).writes())
                .sum())
        .isEqualTo(100);
    assertThat(Quota.lasting(Duration.ofSeconds(2)).part(3, 4))
        .isEqualTo(Quota.lasting(Duration.ofMillis(500)));
  }
}
