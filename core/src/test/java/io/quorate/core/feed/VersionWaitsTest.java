package io.quorate.core.feed;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.data.Revision;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Which waiting readers are called back, and with what. */
final class VersionWaitsTest {

  private final VersionWaits waits = new VersionWaits(4);
  private final List<String> calls = new ArrayList<>();

  private VersionWaits.Waiting waits(long epoch, long version, long deadlineNanos) {
    Revision revision = new Revision(epoch, version);
    return waits.add(revision, deadlineNanos, reached -> calls.add(revision + " " + reached));
  }

  @Test
  void reachedVersionCallsWaitersUpToItInOrder() {
    waits(1, 9, 100);
    waits(1, 3, 100);
    waits(2, 1, 100);
    waits.reached(new Revision(1, 9));
    assertThat(calls).containsExactly("1.3 REACHED", "1.9 REACHED");
    waits.reached(new Revision(1, 10));
    assertThat(calls).hasSize(2);
    waits.reached(new Revision(3, 0));
    assertThat(calls).last().isEqualTo("2.1 REACHED");
    assertThat(waits.isEmpty()).isTrue();
  }

  @Test
  void singleAvailableVersionCallsOnlyItsOwnWaiters() {
    waits(1, 3, 100);
    waits(1, 4, 100);
    waits(1, 4, 100);
    waits.completeAt(new Revision(1, 4));
    assertThat(calls).containsExactly("1.4 REACHED", "1.4 REACHED");
  }

  @Test
  void expiredWaitersAreCalledOnceInOrderOfDeadline() {
    waits(1, 3, 20);
    waits(1, 4, 10);
    waits(1, 5, 30);
    waits.expire(20);
    assertThat(calls).containsExactly("1.4 TIMED_OUT", "1.3 TIMED_OUT");
    waits.reached(new Revision(9, 9));
    assertThat(calls).hasSize(3);
  }

  @Test
  void cancelledWaiterGetsNoCallbackAndFreesItsSlot() {
    VersionWaits.Waiting first = waits(1, 3, 10);
    for (int more = 0; more < 3; more++) {
      waits(1, 4, 10);
    }
    assertThat(waits.isFull()).isTrue();
    first.cancel();
    first.cancel();
    assertThat(waits.isFull()).isFalse();
    waits.expire(Long.MAX_VALUE);
    assertThat(calls).hasSize(3).doesNotContain("1.3 TIMED_OUT");
    first.cancel();
    assertThat(waits.isEmpty()).isTrue();
  }
}
