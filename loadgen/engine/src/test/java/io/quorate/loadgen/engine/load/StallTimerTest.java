package io.quorate.loadgen.engine.load;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

final class StallTimerTest {
  private final PassRecording recording = new PassRecording();
  private final StallTimer stall = new StallTimer(recording, 0);

  @Test
  void gapBetweenRequestsIsNotAStall() {
    recording.writes().sent();
    recording.writes().succeeded(1);
    assertThat(stall.stalledNanos(1_000)).isZero();
    assertThat(stall.stalledNanos(60_000)).isZero();
    recording.writes().sent();
    assertThat(stall.stalledNanos(60_010)).isEqualTo(10);
  }

  @Test
  void stallLastsUntilAnyRequestSucceeds() {
    recording.reads().sent();
    assertThat(stall.stalledNanos(10)).isEqualTo(10);
    recording.writes().sent();
    assertThat(stall.stalledNanos(500)).isEqualTo(500);
    recording.reads().succeeded(500);
    assertThat(stall.stalledNanos(510)).isZero();
  }

  @Test
  void rejectedRequestDoesNotEndTheStall() {
    recording.writes().sent();
    recording.writes().failed("503");
    assertThat(stall.stalledNanos(100)).isEqualTo(100);
    assertThat(stall.stalledNanos(200)).isEqualTo(200);
  }
}
