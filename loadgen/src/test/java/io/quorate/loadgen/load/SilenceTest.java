package io.quorate.loadgen.load;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

final class SilenceTest {
  private final PassRecording recording = new PassRecording();
  private final Silence stall = new Silence(recording, 0);

  @Test
  void gapBetweenRequestsIsNotAStall() {
    recording.writes().sent();
    recording.writes().succeeded(1);
    assertThat(stall.lasted(1_000)).isZero();
    assertThat(stall.lasted(60_000)).isZero();
    recording.writes().sent();
    assertThat(stall.lasted(60_010)).isEqualTo(10);
  }

  @Test
  void stallLastsUntilAnyRequestSucceeds() {
    recording.reads().sent();
    assertThat(stall.lasted(10)).isEqualTo(10);
    recording.writes().sent();
    assertThat(stall.lasted(500)).isEqualTo(500);
    recording.reads().succeeded(500);
    assertThat(stall.lasted(510)).isZero();
  }

  @Test
  void rejectedRequestDoesNotEndTheStall() {
    recording.writes().sent();
    recording.writes().failed("503");
    assertThat(stall.lasted(100)).isEqualTo(100);
    assertThat(stall.lasted(200)).isEqualTo(200);
  }
}
