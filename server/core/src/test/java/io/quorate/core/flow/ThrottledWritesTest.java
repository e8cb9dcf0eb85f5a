package io.quorate.core.flow;

import static io.quorate.core.ScriptedCluster.LATE;
import static io.quorate.core.ScriptedCluster.put;
import static io.quorate.core.flow.WriteClass.LARGE_DEFAULT;
import static io.quorate.core.flow.WriteClass.LOCKS;
import static io.quorate.core.flow.WriteClass.SMALL_DEFAULT;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.TestRequests;
import io.quorate.core.kv.Waiter;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;

final class ThrottledWritesTest {

  private static final WriteClass SMALLER_QUORUM =
      new WriteClass(WriteClass.Kind.SMALLER_QUORUM, 1, 1);
  private static final WriteClass NO_QUORUM = new WriteClass(WriteClass.Kind.SMALLER_QUORUM, 0, 1);

  private final ThrottledWrites<Integer> throttled = new ThrottledWrites<>();

  private void add(int count, WriteClass writeClass, long bytes) {
    for (int i = 0; i < count; i++) {
      var request = TestRequests.write(List.of(put("k")), null, 1, LATE, Waiter.NONE);
      throttled.add(new FlowControl.Place<>(i, request, writeClass, bytes, 0));
    }
  }

  private List<WriteClass> serve(int count) {
    List<WriteClass> served = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      FlowControl.Place<Integer> first = Objects.requireNonNull(throttled.first(0));
      throttled.remove(first);
      throttled.onServed(first.writeClass, first.heapBytes);
      served.add(first.writeClass);
    }
    return served;
  }

  @Test
  void locksComeFirstAndSmallerQuorumsLast() {
    add(1, SMALLER_QUORUM, 1);
    add(1, LARGE_DEFAULT, 10_000);
    add(1, LOCKS, 100);
    assertThat(serve(3)).containsExactly(LOCKS, LARGE_DEFAULT, SMALLER_QUORUM);
    assertThat(throttled.isEmpty()).isTrue();
  }

  @Test
  void smallerQuorumsTakeTurnsWithEachOther() {
    add(100, NO_QUORUM, 1_000);
    serve(50);
    add(100, SMALLER_QUORUM, 1_000);
    assertThat(Collections.frequency(serve(40), SMALLER_QUORUM)).isBetween(19, 21);
  }

  @Test
  void classesGetEqualBytesAndSaveUpNoTurns() {
    add(100, LARGE_DEFAULT, 10_000);
    serve(50);
    add(1_000, SMALL_DEFAULT, 1_000);
    assertThat(Collections.frequency(serve(110), LARGE_DEFAULT)).isBetween(9, 10);
  }
}
