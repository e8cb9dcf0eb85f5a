package io.quorate.core.story;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** When a leader under load considers an outage to be over. */
final class OutageEndTest extends StoryFixture {

  /** The follower acknowledges each write only after the next one has its version. */
  private void writeAndTick(long millis) throws ReflectiveOperationException {
    execute("put a=1 w=0 at n0", "tick " + millis + " ms", "deliver n1", "deliver n0");
  }

  @Test
  void outageEndsAlthoughTheFollowerNeverHasTheNewestWrite() throws ReflectiveOperationException {
    execute("start n0 n1");
    writeAndTick(700);
    writeAndTick(700);
    assertThat(node("n0").store().outages().isOngoing()).isTrue();

    for (int ticks = 0; ticks < 50; ticks++) {
      writeAndTick(20);
    }

    assertThat(node("n0").store().outages().isOngoing()).isFalse();
  }
}
