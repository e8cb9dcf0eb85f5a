package io.quorate.node;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import io.netty.channel.EventLoop;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

final class RehearsalThrottleTest {
  private RehearsalPace pace = RehearsalPace.REDUCED;
  private RehearsalPace paceAfterSleep = RehearsalPace.REDUCED;
  private long sleptNanos;
  private final RehearsalThrottle throttle = new RehearsalThrottle(() -> pace, this::sleep);

  @Test
  void pausesGrowWithTheWaitsForACpu() {
    throttle.pauseAfter(MILLISECONDS.toNanos(30));
    throttle.pauseAfter(MILLISECONDS.toNanos(70));

    assertThat(sleptNanos).isEqualTo(MILLISECONDS.toNanos(1_500));
  }

  @Test
  void shortWaitCausesNoPause() {
    throttle.pauseAfter(MILLISECONDS.toNanos(1));

    assertThat(sleptNanos).isZero();
  }

  @ParameterizedTest
  @EnumSource(names = {"FULL", "STOPPED"})
  void pausesEndWhenThePaceChanges(RehearsalPace next) {
    paceAfterSleep = next;

    throttle.pauseAfter(SECONDS.toNanos(1));
    throttle.pauseAfter(SECONDS.toNanos(1));

    assertThat(sleptNanos).isEqualTo(MILLISECONDS.toNanos(50));
  }

  @Test
  void constantLoadDelaysTheRehearsalOnlyUpToALimit() {
    for (int step = 0; step < 100; step++) {
      throttle.pauseAfter(SECONDS.toNanos(1));
    }

    assertThat(sleptNanos).isEqualTo(RehearsalThrottle.MAX_PAUSED_NANOS);
  }

  @Test
  void loopPausesAfterPlainAndScheduledTasks() throws InterruptedException {
    List<String> steps = new CopyOnWriteArrayList<>();
    EventLoop loop = new ThrottledEventLoop(Thread::new, nanos -> steps.add("pause"));
    try {
      loop.submit(() -> steps.add("plain")).sync();
      loop.schedule(() -> steps.add("scheduled"), 1, MILLISECONDS).sync();
      loop.submit(() -> steps.add("last")).sync();
    } finally {
      loop.shutdownGracefully(0, 0, SECONDS).sync();
    }

    assertThat(steps).containsSequence("plain", "pause").containsSequence("scheduled", "pause");
  }

  private void sleep(long nanos) {
    sleptNanos += nanos;
    pace = paceAfterSleep;
  }
}
