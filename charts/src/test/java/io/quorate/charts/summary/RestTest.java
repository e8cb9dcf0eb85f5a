package io.quorate.charts.summary;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.charts.Sweep;
import io.quorate.charts.Sweeps;
import io.quorate.charts.Topology;
import java.util.List;
import org.junit.jupiter.api.Test;

class RestTest {
  @Test
  void loadOnOneMachineQueuesForItsCores() {
    assertThat(Rest.of(Sweeps.loaded()))
        .isEqualTo(
            new Rest(
                "the machine",
                "The rest is the machine's: 20 clients and 6 nodes queue for the same 2 cores."));
    assertThat(sentence(Sweeps.withField(Sweeps.loaded(), "settings", "fsync", "always")))
        .endsWith("2 cores and for fsync.");
  }

  @Test
  void nothingQueuesForCoresWithOneClientOrManyCores() {
    assertThat(sentence(Sweeps.complete()))
        .contains("1 client and 6 nodes")
        .doesNotContain("queue");
    assertThat(sentence(Sweeps.withField(Sweeps.loaded(), "machine", "processors", 32)))
        .contains("share the same 32 cores");
  }

  @Test
  void nodesThatMayBeElsewhereShareNoCores() {
    for (Sweep sweep :
        List.of(
            Sweeps.withField(Sweeps.loaded(), "settings", "leader", "http://node-1:8080"),
            Sweeps.withField(Sweeps.loaded(), "settings", "leader", "http://127.0.0.1.example"),
            Sweeps.withRoundTrip(0.01))) {
      assertThat(sentence(sweep)).contains("6 nodes").doesNotContain("core", "machine");
    }
  }

  @Test
  void withoutDelayNothingIsARest() {
    assertThat(sentence(Sweeps.withIntervals(Topology.uniform(5, 0, 0), 0.1)))
        .startsWith("All of the latency is the machine's");
  }

  @Test
  void restWithinTheIntervalsOrBelowZeroIsNotBlamedOnTheMachine() {
    assertThat(sentence(Sweeps.withIntervals(Topology.uniform(5, 0.1, 1), 0.5))).contains("chance");
    assertThat(sentence(Sweeps.withIntervals(Topology.uniform(5, 10, 20), 0.1)))
        .contains("below theory");
  }

  private static String sentence(Sweep sweep) {
    return Rest.of(sweep).sentence();
  }
}
