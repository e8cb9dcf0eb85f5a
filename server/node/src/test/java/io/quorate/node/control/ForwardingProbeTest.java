package io.quorate.node.control;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.handler.codec.http.HttpResponseStatus;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

final class ForwardingProbeTest {
  private String leader = "http://a";
  private HttpResponseStatus status = HttpResponseStatus.OK;
  private int probes;
  private final ForwardingProbe probe =
      new ForwardingProbe(
          () -> Optional.of(leader),
          (url, callback) -> {
            probes++;
            callback.accept(status, "its host name is unknown");
          });

  private @Nullable String problemAfterProbe(boolean succeeds) {
    status = succeeds ? HttpResponseStatus.OK : HttpResponseStatus.SERVICE_UNAVAILABLE;
    int before = probes;
    for (int poll = 0; poll < 2 && probes == before; poll++) {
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
  void onlyRepeatedFailuresOfTheCurrentLeaderCount() {
    problemAfterProbe(true);
    assertThat(problemAfterProbe(false)).isNull();
    assertThat(problemAfterProbe(false)).isNotNull();
    leader = "http://b";
    assertThat(probe.problem()).isNull();
    assertThat(problemAfterProbe(false)).isNull();
  }
}
