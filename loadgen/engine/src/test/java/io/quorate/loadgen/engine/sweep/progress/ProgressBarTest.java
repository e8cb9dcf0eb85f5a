package io.quorate.loadgen.engine.sweep.progress;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.command.Screen;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

final class ProgressBarTest {
  private final AtomicLong seconds = new AtomicLong();
  private final ProgressBar bar =
      new ProgressBar(100, () -> TimeUnit.SECONDS.toNanos(seconds.get()));

  @Test
  void slowStepHoldsTheBarAndRaisesTheEstimate() {
    bar.step("light", 50);
    seconds.set(20);
    assertThat(bar.line(46)).isEqualTo("[##--------] 20 %  0:20 of ~1:40  light");
    seconds.set(80);
    assertThat(bar.line(46)).isEqualTo("[#####-----] 50 %  1:20 of ~2:10  light");
  }

  @Test
  void barNeitherWrapsNorOverflows() {
    bar.step("light", 500);
    bar.step("loaded", 1);
    assertThat(bar.line(13)).isEqualTo("[#####] 99 %");
  }

  @Test
  void textReplacesTheBarInsteadOfFollowingIt() {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    try (BarScreen screen = new BarScreen(new PrintStream(out, true, StandardCharsets.UTF_8), 80)) {
      screen.start(100);
      screen.write('!');
    }
    assertThat(out.toString(StandardCharsets.UTF_8)).endsWith("starting" + Screen.ERASE_LINE + "!");
  }
}
