package io.quorate.node.config;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.log.Fsync;
import java.util.List;
import org.junit.jupiter.api.Test;

final class DiskVariablesTest {

  @Test
  void fsyncPolicyRoundTripsThroughItsText() {
    for (String text : List.of("always", "never", "interval:50ms", "interval:1ms")) {
      assertThat(DiskVariables.parseFsync(text)).get().hasToString(text);
    }
    assertThat(DiskVariables.parseFsync("interval:2s")).contains(Fsync.interval(2_000_000_000));
  }

  @Test
  void malformedFsyncPolicyIsRefused() {
    for (String text :
        List.of(
            "",
            "Always",
            "interval",
            "interval:",
            "interval:0ms",
            "interval:5",
            "interval:-1ms",
            "interval:61s",
            "interval:9999999ms",
            " never",
            "interval:1.s")) {
      assertThat(DiskVariables.parseFsync(text)).as(text).isEmpty();
    }
  }
}
