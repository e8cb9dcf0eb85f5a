package io.quorate.peer.link;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.cluster.Settings;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

final class SendWindowTest {
  private static final long MILLI = 1_000_000;

  private final NetworkRoundTrip roundTrip = new NetworkRoundTrip();
  private final InjectedDelay delay =
      new InjectedDelay(new SplittableRandom(1), new Settings.Delay(0, 0));
  private final SendWindow window = new SendWindow(roundTrip, delay, 8);

  @Test
  void nearLinkHasOneBatchAndThreeChunksInFlight() {
    roundTrip.add(MILLI / 2);
    assertThat(window.spacingNanos(0)).isZero();
    assertThat(window.spacingNanos(1)).isEqualTo(SendWindow.FULL);
    assertThat(window.maxChunks()).isEqualTo(3);
  }

  @Test
  void overflowIsBoundedAndNeedsADirectLink() {
    assertThat(window.admitsOverflow(63)).isTrue();
    assertThat(window.admitsOverflow(64)).isFalse();
    window.setProxied(true);
    assertThat(window.admitsOverflow(1)).isFalse();
  }

  @Test
  void injectedDelayOpensTheWindow() {
    delay.change(new Settings.Delay(1, 1));
    assertThat(window.spacingNanos(7)).isZero();
    assertThat(window.spacingNanos(8)).isEqualTo(SendWindow.FULL);
  }

  @Test
  void distantLinkSpreadsHalfOfItsWindowOverARoundTrip() {
    roundTrip.add(20 * MILLI);
    assertThat(window.spacingNanos(79)).isZero();
    assertThat(window.spacingNanos(80)).isEqualTo(20 * MILLI / 80);
    assertThat(window.spacingNanos(160)).isEqualTo(SendWindow.FULL);
    assertThat(window.maxChunks()).isEqualTo(23);
  }

  @Test
  void repliesThatEachTakeAnotherRoundTripRevealAProxy() {
    roundTrip.add(80 * MILLI);
    for (long batch = 1; batch <= 5; batch++) {
      window.onReply(100, batch * MILLI, batch * 80 * MILLI);
    }
    assertThat(window.isProxied()).isTrue();
    assertThat(window.spacingNanos(1)).isEqualTo(10 * MILLI);
    assertThat(window.spacingNanos(8)).isEqualTo(SendWindow.FULL);
  }

  @Test
  void repliesInGroupsComeFromASlowDisk() {
    roundTrip.add(80 * MILLI);
    for (long batch = 0; batch < 50; batch++) {
      window.onReply(100, batch * 100 * MILLI, (2 + batch / 7) * 700 * MILLI);
    }
    assertThat(window.isProxied()).isFalse();
  }
}
