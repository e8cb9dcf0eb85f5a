package io.quorate.peer.link;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

final class NetworkRoundTripTest {
  private final NetworkRoundTrip roundTrip = new NetworkRoundTrip();

  private void add(int times, long... micros) {
    for (int i = 0; i < times; i++) {
      for (long sample : micros) {
        roundTrip.add(sample * 1_000);
      }
    }
  }

  @Test
  void queueingIsNotDistance() {
    add(1, 40_000, 100);
    add(20, 3_000, 12_000, 25_000, 40_000, 5_000);
    assertThat(roundTrip.nanos()).isEqualTo(100_000);
  }

  @Test
  void slowWakeUpsAreNotDistance() {
    add(1, 300);
    add(40, 1_200);
    assertThat(roundTrip.isDistant()).isFalse();
  }

  @Test
  void largeIncreaseIsConfirmedQuicklyAndForgottenWithTheFirstShortSample() {
    add(16, 100);
    assertThat(roundTrip.isUncertain()).isFalse();
    add(1, 200_000);
    assertThat(roundTrip.isDistant()).isFalse();
    assertThat(roundTrip.isUncertain()).isTrue();
    add(1, 201_000, 202_000);
    assertThat(roundTrip.nanos()).isEqualTo(200_000_000);
    add(1, 4_000);
    assertThat(roundTrip.nanos()).isEqualTo(100_000);
  }

  @Test
  void smallSteadyIncreaseIsDistance() {
    add(1, 100);
    add(8, 3_000, 3_200);
    assertThat(roundTrip.nanos()).isEqualTo(3_000_000);
  }

  @Test
  void lastingIncreaseIsDistanceDespiteJitter() {
    add(1, 100);
    add(8, 50_000, 150_000);
    assertThat(roundTrip.nanos()).isEqualTo(50_000_000);
  }
}
