package io.quorate.client.call;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

final class ListSizeTest {
  private final ListSize size = new ListSize();

  /** Sends full lists, and returns the longest time that one took. */
  private long longestMillis(int bytesPerSecond) {
    long longest = 0;
    for (int list = 0; list < 20; list++) {
      long millis = 1000L * size.maxBytes() / bytesPerSecond;
      size.onEnded(size.maxBytes(), TimeUnit.MILLISECONDS.toNanos(millis));
      longest = Math.max(longest, millis);
    }
    return longest;
  }

  @Test
  void noListTakesASecondOnASlowLink() {
    assertThat(longestMillis(25_000)).isLessThan(1_000);
  }

  @Test
  void listsGrowOnAFastLinkAndShrinkWhenItSlowsDown() {
    longestMillis(10_000_000);
    assertThat(size.maxBytes()).isEqualTo(128 << 10);
    longestMillis(10_000);
    assertThat(size.maxBytes()).isEqualTo(8 << 10);
  }

  @Test
  void listsStayBelowWhatANodeHasRefused() {
    size.onTooLarge(10_000);
    longestMillis(10_000_000);
    assertThat(size.maxBytes()).isEqualTo(5_000);
  }
}
