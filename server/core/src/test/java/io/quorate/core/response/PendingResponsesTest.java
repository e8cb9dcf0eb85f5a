package io.quorate.core.response;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.Writes;
import io.quorate.core.data.Revision;
import io.quorate.core.state.TestLimits;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Which responses are sent, and when. */
final class PendingResponsesTest {

  private final PendingResponses table =
      new PendingResponses(new TestLimits().waitingWrites(4).pendingBytes(40_000).make());
  private final List<String> calls = new ArrayList<>();

  private PendingRead waits(long epoch, long version, long deadlineNanos) {
    return waits(new Evidence.Reached(new Revision(epoch, version)), deadlineNanos, 0);
  }

  private PendingRead waits(Evidence evidence, long deadlineNanos, long requestBytes) {
    Object name = evidence instanceof Evidence.Reached reached ? reached.revision() : evidence;
    var read =
        new PendingRead(
            evidence,
            deadlineNanos,
            requestBytes,
            reached -> calls.add(name + (reached ? " REACHED" : " TIMED_OUT")));
    table.add(read);
    return read;
  }

  @Test
  void reachedVersionCallsWaitersUpToItInOrder() {
    waits(1, 9, 100);
    waits(1, 3, 100);
    waits(2, 1, 100);
    table.signalReached(new Revision(1, 9));
    assertThat(calls).containsExactly("1.3 REACHED", "1.9 REACHED");
    table.signalReached(new Revision(1, 10));
    assertThat(calls).hasSize(2);
    table.signalReached(new Revision(3, 0));
    assertThat(calls).last().isEqualTo("2.1 REACHED");
    assertThat(table.awaitsRevisions()).isFalse();
  }

  @Test
  void singleAvailableVersionCallsOnlyItsOwnWaiters() {
    waits(1, 3, 100);
    waits(1, 4, 100);
    waits(1, 4, 100);
    table.signalVisible(Writes.mutation("k", "v", 1, 4));
    assertThat(calls).containsExactly("1.4 REACHED", "1.4 REACHED");
  }

  @Test
  void expiredWaitersAreCalledOnce() {
    waits(1, 3, 20);
    waits(1, 4, 10);
    waits(1, 5, 30);
    table.expire(20);
    assertThat(calls).containsExactlyInAnyOrder("1.4 TIMED_OUT", "1.3 TIMED_OUT");
    table.signalReached(new Revision(9, 9));
    assertThat(calls).hasSize(3);
  }

  @Test
  void cancelledWaiterGetsNoCallbackAndFreesItsSlot() {
    PendingRead first = waits(1, 3, 10);
    for (int more = 0; more < 3; more++) {
      waits(1, 4, 10);
    }
    assertThat(table.isFullOfReads()).isTrue();
    table.remove(first);
    table.remove(first);
    assertThat(table.isFullOfReads()).isFalse();
    table.expire(Long.MAX_VALUE);
    assertThat(calls).hasSize(3).doesNotContain("1.3 TIMED_OUT");
    table.remove(first);
    assertThat(table.awaitsRevisions()).isFalse();
  }

  @Test
  void laterDeadlineStillAppliesAfterTheEarliestResponseHasLeft() {
    table.remove(waits(1, 3, 100));
    waits(1, 4, 200);
    table.expire(199);
    assertThat(calls).isEmpty();
    table.expire(200);
    assertThat(calls).containsExactly("1.4 TIMED_OUT");
  }

  @Test
  void onlyWaitsForAVersionOutlastALeadership() {
    waits(1, 3, 100);
    waits(Evidence.Basic.READ_LEASE, 100, 0);
    table.onLeadershipEnded();
    table.signalReached(new Revision(1, 3));
    assertThat(calls).containsExactly("READ_LEASE TIMED_OUT", "1.3 REACHED");
  }

  @Test
  void readsThatFillTheirShareOfTheHeapKeepNoWriteOut() {
    PendingRead large = waits(Evidence.Basic.READ_LEASE, 100, 40_000);
    assertThat(table.isFullOfReads()).isTrue();
    assertThat(table.isFull()).isFalse();
    table.remove(large);
    assertThat(table.isFullOfReads()).isFalse();
  }
}
