package io.quorate.command;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

final class ProgressTest {
  @Test
  void barFitsTheWindowAndIsErased() {
    var err = new ByteArrayOutputStream();
    var line = new ProgressLine(new PrintStream(err, true, UTF_8), true, 37, () -> 0);
    try (var progress = new Progress(line, "scanned")) {
      progress.update(10, 90, "keys");
    }
    assertThat(err.toString(UTF_8))
        .isEqualTo(Screen.ERASE_LINE + "[###" + "-".repeat(27) + "] 10%" + Screen.ERASE_LINE);
  }

  @Test
  void progressInAPipeIsAnOccasionalLine() {
    var err = new ByteArrayOutputStream();
    var clock = new AtomicLong();
    var line = new ProgressLine(new PrintStream(err, true, UTF_8), false, 80, clock::get);
    try (var progress = new Progress(line, "scanned")) {
      progress.update(10, 90, "keys");
      clock.set(Duration.ofSeconds(5).toNanos());
      progress.update(20, 80, "keys");
      progress.update(30, 70, "keys");
    }
    assertThat(err.toString(UTF_8).lines()).containsExactly("scanned 20%, 20 of ~100 keys");
  }
}
