package io.quorate.replication;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.quorate.cluster.Settings;
import io.quorate.core.data.ZoneSettings;
import io.quorate.replication.api.LeaderReplica.SampledWrite;
import io.quorate.replication.api.LeaderReplica.Samples;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Sampling when each follower acknowledged a write. */
final class WriteSamplesTest {

  private static final long SLOW_NANOS = TimeUnit.MILLISECONDS.toNanos(60);

  private static final Settings SETTINGS = new Settings(2, 0, 0, ThreeNodes.TIMEOUT_NANOS);

  @RegisterExtension private final ThreeNodes nodes = new ThreeNodes(SETTINGS);

  private Samples samples(long after) {
    return ThreeNodes.join(nodes.first.leader().samples(after));
  }

  @Test
  void slowFollowerAcknowledgesAWriteLater() {
    Map<Integer, Settings.Delay> slow = Map.of(1, new Settings.Delay(SLOW_NANOS, SLOW_NANOS));
    Settings own = new Settings(2, 0, 0, ThreeNodes.TIMEOUT_NANOS, slow, ZoneSettings.NONE);
    ThreeNodes.join(nodes.first.leader().change(SETTINGS, own, false, 0));
    assertThat(samples(-1)).isEqualTo(new Samples(0, List.of()));
    ThreeNodes.put(nodes.first, "key", "value");

    await().until(() -> samples(0).through() == 1);

    SampledWrite sampled = samples(0).writes().get(0);
    assertThat(sampled.required()).isEqualTo(2);
    assertThat(sampled.ackNanos()).hasSize(2).allMatch(nanos -> nanos > 0);
    assertThat(sampled.ackNanos().get(1)).isGreaterThan(SLOW_NANOS);
    assertThat(samples(1)).isEqualTo(new Samples(1, List.of()));
    assertThat(samples(-1)).isEqualTo(new Samples(1, List.of()));
  }
}
