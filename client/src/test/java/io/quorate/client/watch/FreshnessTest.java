package io.quorate.client.watch;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.client.Revision;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What counts as a sign that a live copy is up to date, and for how long. */
final class FreshnessTest {
  @Test
  void copyWithoutARecentSignIsStaleSinceTheLastOne() {
    long hourAgoNanos = System.nanoTime() - Duration.ofHours(1).toNanos();
    Instant since = new Freshness(hourAgoNanos).staleSince(hourAgoNanos).orElseThrow();
    assertThat(Duration.between(since, Instant.now()).plusMinutes(1).toHours()).isOne();
  }

  @Test
  void eventsCountOnlyForAWhileAfterTheNewestPositionOfTheLeaderThatTheCopyHasReached() {
    long pollNanos = LeaderPoller.INTERVAL_NANOS;
    Lag lag = new Lag(new LeaderPositions.Position(1, "", 10, 0, List.of()));
    lag.await(new LeaderPositions.Position(1, "", 20, pollNanos, List.of()));
    lag.await(new LeaderPositions.Position(1, "", 30, 2 * pollNanos, List.of()));
    long nowNanos = 3 * pollNanos;

    assertThat(lag.freshNanos(new Revision(1, 19), nowNanos)).isEqualTo(Lag.TRUST_NANOS);
    assertThat(lag.freshNanos(new Revision(1, 29), nowNanos))
        .isEqualTo(pollNanos + Lag.TRUST_NANOS);
    assertThat(lag.freshNanos(new Revision(1, 30), nowNanos)).isEqualTo(nowNanos);
  }

  @ParameterizedTest
  @CsvSource({"': nothing new', true", "'code: held_back', false", "'event: cut', false"})
  void onlyAPlainHeartbeatIsASign(String line, boolean flowing) throws IOException {
    byte[] text = (line + "\nid: 1.2\n\n").getBytes(StandardCharsets.UTF_8);
    assertThat(new EventReader(new ByteArrayInputStream(text)).next().flowing()).isEqualTo(flowing);
  }
}
