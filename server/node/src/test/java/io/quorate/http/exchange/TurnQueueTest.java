package io.quorate.http.exchange;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.channel.embedded.EmbeddedChannel;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

final class TurnQueueTest {
  private final EmbeddedChannel loop = new EmbeddedChannel();
  private final List<Integer> started = new ArrayList<>();
  private long nowNanos;
  private final TurnQueue queue =
      new TurnQueue(loop.eventLoop(), TurnQueue.HANDSHAKE_BUDGET_NANOS, () -> nowNanos);

  private void submit(int number, long costNanos) {
    queue.submit(
        0,
        () -> {
          started.add(number);
          nowNanos += costNanos;
        });
  }

  /** The embedded loop runs the tasks that were due when this began, as one iteration does. */
  private void iterate() {
    loop.runScheduledPendingTasks();
  }

  @Test
  void burstIsSpreadOverIterationsInItsOrder() {
    for (int number = 1; number <= 5; number++) {
      submit(number, TurnQueue.HANDSHAKE_BUDGET_NANOS / 2);
    }
    assertThat(started).containsExactly(1, 2);

    iterate();
    submit(6, 0);
    assertThat(started).containsExactly(1, 2, 3, 4);

    iterate();
    assertThat(started).containsExactly(1, 2, 3, 4, 5, 6);
  }

  @Test
  void workThatIsFurtherAlongGoesFirst() {
    submit(1, TurnQueue.HANDSHAKE_BUDGET_NANOS);
    submit(2, 0);
    queue.submit(1, () -> started.add(3));

    iterate();

    assertThat(started).containsExactly(1, 3, 2);
  }

  @Test
  void stepThatAnotherSubmitsWaitsIfThatHasSpentTheBudget() {
    queue.submit(
        0,
        () -> {
          nowNanos += TurnQueue.HANDSHAKE_BUDGET_NANOS;
          submit(1, 0);
        });
    assertThat(started).isEmpty();
    assertThat(queue.isFree()).isFalse();

    iterate();

    assertThat(started).containsExactly(1);
    assertThat(queue.isFree()).isTrue();
  }

  @Test
  void cancelledStepDoesNotRun() {
    submit(1, TurnQueue.HANDSHAKE_BUDGET_NANOS);
    queue.submit(0, () -> started.add(2)).cancel();
    submit(3, 0);

    iterate();

    assertThat(started).containsExactly(1, 3);
  }

  @Test
  void stepOfALaterIterationDoesNotWait() {
    submit(1, 10 * TurnQueue.HANDSHAKE_BUDGET_NANOS);
    iterate();

    submit(2, 1);

    assertThat(started).containsExactly(1, 2);
  }
}
