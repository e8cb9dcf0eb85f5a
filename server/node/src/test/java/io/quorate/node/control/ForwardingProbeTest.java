package io.quorate.node.control;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

final class ForwardingProbeTest {
  private String leader = "http://a";
  private @Nullable String problem;
  private long failedRequests;
  private int probes;
  private final ForwardingProbe probe =
      new ForwardingProbe(
          () -> Optional.of(leader),
          () -> failedRequests,
          (url, callback) -> {
            probes++;
            callback.accept(problem);
          });

  private @Nullable String problemAfterProbe(boolean succeeds) {
    problem = succeeds ? null : "its host name is unknown";
    int before = probes;
    for (int poll = 0; poll < ForwardingProbe.POLLS_PER_PROBE && probes == before; poll++) {
      probe.poll();
    }
    assertThat(probes).isEqualTo(before + 1);
    return probe.problem();
  }

  @Test
  void nodeThatHasNeverReachedALeaderSaysSoUntilItDoes() {
    assertThat(problemAfterProbe(false))
        .isEqualTo("this node cannot forward to the leader at http://a: its host name is unknown");
    assertThat(problemAfterProbe(true)).isNull();
  }

  @Test
  void probeFollowsAChangeOrAFailureAtOnceAndIsOtherwiseRare() {
    assertThat(probesIn(ForwardingProbe.POLLS_PER_PROBE)).isEqualTo(1);
    assertThat(probesIn(2)).isEqualTo(1);
    failedRequests++;
    assertThat(probesIn(5)).isEqualTo(1);
    leader = "http://b";
    assertThat(probesIn(5)).isEqualTo(1);
    problem = "its host name is unknown";
    failedRequests++;
    assertThat(probesIn(5)).isEqualTo(5);
  }

  private int probesIn(int polls) {
    int before = probes;
    for (int poll = 0; poll < polls; poll++) {
      probe.poll();
    }
    return probes - before;
  }

  @Test
  void onlyRepeatedFailuresOfTheCurrentLeaderCount() {
    problemAfterProbe(true);
    assertThat(problemAfterProbe(false)).isNull();
    assertThat(problemAfterProbe(false)).isNotNull();
    leader = "http://b";
    assertThat(probe.problem()).isNull();
    assertThat(problemAfterProbe(false)).isNull();
  }
}
