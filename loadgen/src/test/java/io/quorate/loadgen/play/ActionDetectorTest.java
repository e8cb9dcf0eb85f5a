package io.quorate.loadgen.play;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.charts.json.Json;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The playground tells the student's actions from its own traffic, without any page. */
final class ActionDetectorTest {

  private final ActionDetector detector = new ActionDetector();
  private Duration now = Duration.ZERO;
  private int epoch = 1;

  @Test
  void writeWithItsOwnQuorumIsAnAction() {
    assertThat(showsAction(3, 3)).isFalse();
    assertThat(showsAction(3, 0)).isTrue();
  }

  @Test
  void changeOfSettingsIsOneAction() {
    assertThat(showsAction(3, 3)).isFalse();
    assertThat(showsAction(0, 3)).isTrue();
    assertThat(showsAction(0, 3)).as("a late sample of the old default").isFalse();
  }

  @Test
  void lateReportsOfAResetAreNoAction() {
    showsAction(3, 3);
    showsAction(0, 0);
    assertThat(showsAction(3, 0)).isFalse();
    now = now.plusSeconds(10);
    assertThat(showsAction(3, 0)).as("once the old default is long gone").isTrue();
  }

  @Test
  void settingsOfANewLeaderAreNoAction() {
    showsAction(3, 3);
    epoch++;
    assertThat(showsAction(2, 2)).isFalse();
  }

  private boolean showsAction(int defaultQuorum, int sampledQuorum) {
    String figures =
        Json.compact(
            Map.of(
                "status", Map.of("epoch", epoch),
                "config", Map.of("write_quorum", defaultQuorum),
                "writes", List.of(Map.of("w", sampledQuorum))));
    now = now.plusMillis(500);
    return detector.showsAction(Json.parse(figures.getBytes(UTF_8)), now.toNanos());
  }
}
