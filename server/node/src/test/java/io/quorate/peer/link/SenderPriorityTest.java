package io.quorate.peer.link;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

final class SenderPriorityTest {

  private static final long NOT_WAITING = Long.MAX_VALUE;

  /** A sender whose state the test sets. */
  private static final class Sender implements SenderPriority.Sender {
    private long newestVersion = 7;
    private long waitsSinceNanos = NOT_WAITING;

    @Override
    public long newestVersion() {
      return newestVersion;
    }

    @Override
    public boolean waitsSinceBefore(long nanos) {
      return waitsSinceNanos < nanos;
    }
  }

  private final SenderPriority priority = new SenderPriority();
  private final Sender first = new Sender();
  private final Sender second = new Sender();
  private final Sender third = new Sender();

  @BeforeEach
  void addSenders() {
    Stream.of(first, second, third).forEach(priority::putLast);
  }

  private List<Sender> needed(int quorum) {
    return Stream.of(first, second, third)
        .filter(sender -> priority.isNeeded(sender, quorum))
        .toList();
  }

  @Test
  void threeUnconfirmedWritesCountAsLoadForAWhile() {
    long now = System.nanoTime();
    priority.recordUnconfirmed(2, now);
    assertThat(priority.isUnderLoad(now)).isFalse();
    priority.recordUnconfirmed(3, now);
    priority.recordUnconfirmed(1, now + 1_000_000);
    assertThat(priority.isUnderLoad(now + 1_000_000)).isTrue();
    assertThat(priority.isUnderLoad(now + 2_000_000)).isFalse();
  }

  @Test
  void asManyAreNeededAsTheQuorumHas() {
    assertThat(needed(0)).isEmpty();
    assertThat(needed(1)).containsExactly(first);
    assertThat(needed(2)).containsExactly(first, second);
    assertThat(needed(3)).containsExactly(first, second, third);
  }

  @Test
  void senderThatIsBehindDoesNotCount() {
    first.newestVersion = 6;
    assertThat(needed(1)).containsExactly(first, second);
  }

  @Test
  void lostFollowerComesLast() {
    priority.putLast(first);
    assertThat(needed(1)).containsExactly(second);
    assertThat(needed(2)).containsExactly(second, third);
  }

  @Test
  void senderThatRespondsToALaterBatchFirstOvertakes() {
    first.waitsSinceNanos = 100;
    priority.onResponse(third, 200);
    assertThat(needed(1)).containsExactly(third);
    assertThat(needed(2)).containsExactly(second, third);
  }

  @Test
  void senderThatWaitsForALaterBatchKeepsItsPosition() {
    first.waitsSinceNanos = 300;
    priority.onResponse(third, 200);
    assertThat(needed(1)).containsExactly(first);
  }
}
