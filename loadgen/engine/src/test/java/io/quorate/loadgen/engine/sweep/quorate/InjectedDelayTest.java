package io.quorate.loadgen.engine.sweep.quorate;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.charts.Sweep;
import io.quorate.loadgen.engine.FakeNode;
import io.quorate.loadgen.engine.client.HttpClient;
import io.quorate.loadgen.engine.cluster.DelayRange;
import io.quorate.loadgen.engine.cluster.LinkDelays;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

final class InjectedDelayTest {
  private static final String NONE = "{\"min_delay_ms\":0.0,\"max_delay_ms\":0.0}";
  private static final String OWN = "{\"min_delay_ms\":0.1,\"max_delay_ms\":1.0}";

  @AutoClose private final HttpClient client = new HttpClient();
  @AutoClose private final FakeNode leader = FakeNode.leader();
  private final InjectedDelay delay =
      new InjectedDelay(
          client, leader.url(), new LinkDelays(new DelayRange(0.1, 1), Map.of()), leader::url);

  @Test
  void restoreSendsNothingWhenTheDelayIsUnchanged() {
    assertThat(delay.set(Sweep.Delay.INJECTED)).isNull();
    assertThat(delay.restore()).isNull();
    assertThat(leader.patches).isEmpty();
  }

  @Test
  void refusedResetIsRetried() {
    leader.patchStatus = number -> number == 2 ? 503 : 200;
    assertThat(delay.set(Sweep.Delay.NONE)).isNull();
    assertThat(delay.set(Sweep.Delay.INJECTED)).isNull();
    assertThat(leader.patches).containsExactly(NONE, OWN, OWN);
    assertThat(delay.restore()).isNull();
    assertThat(leader.patches).hasSize(3);
  }

  @Test
  void restoreRepeatsAResetThatFailed() {
    leader.patchStatus = number -> number <= 4 && number > 1 ? 503 : 200;
    assertThat(delay.set(Sweep.Delay.NONE)).isNull();
    assertThat(delay.set(Sweep.Delay.INJECTED)).contains("503");
    assertThat(delay.restore()).isNull();
    assertThat(leader.patches).containsExactly(NONE, OWN, OWN, OWN, OWN);
  }

  @Test
  void restoreResetsTheDelayEvenAfterARefusedChange() {
    leader.patchStatus = number -> number == 1 ? 503 : 200;
    assertThat(delay.set(Sweep.Delay.NONE)).contains("503");
    assertThat(delay.restore()).isNull();
    assertThat(leader.patches).containsExactly(NONE, OWN);
  }

  @Test
  void delayIsRestoredAtTheNewLeaderWithoutTheOldOnesLinks() {
    try (FakeNode successor = FakeNode.leader()) {
      LinkDelays own = new LinkDelays(new DelayRange(0.1, 1), Map.of("f", new DelayRange(5, 9)));
      InjectedDelay moved = new InjectedDelay(client, leader.url(), own, successor::url);
      leader.patchStatus = number -> number == 1 ? 200 : 307;

      assertThat(moved.set(Sweep.Delay.NONE)).isNull();
      assertThat(moved.restore()).isNull();

      assertThat(successor.patches).containsExactly(OWN);
    }
  }
}
