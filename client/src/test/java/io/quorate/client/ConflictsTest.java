package io.quorate.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The turns of updates and transactions never make a call wait forever. */
@Timeout(120)
final class ConflictsTest {
  private final Conflicts patient = new Conflicts(Duration.ofHours(1));

  /** Runs the body in a turn on the key "k". */
  private static <T> T inTurn(Conflicts conflicts, Supplier<T> body) {
    AtomicBoolean first = new AtomicBoolean(true);
    return conflicts.run(
        () -> {
          if (first.getAndSet(false)) {
            throw new ConflictException("k", new ConditionFailedException("changed", 0));
          }
          return body.get();
        });
  }

  private static <T> T onOtherThread(Supplier<T> body) {
    return CompletableFuture.supplyAsync(body, task -> new Thread(task).start()).join();
  }

  @Test
  void nestedCallDoesNotWaitForItsOwnThread() {
    String result = inTurn(patient, () -> inTurn(patient, () -> "nested"));
    assertThat(result).isEqualTo("nested");
  }

  @Test
  void callGoesAheadOfATurnThatStalls() {
    Conflicts hasty = new Conflicts(Duration.ofMillis(10));
    String result = inTurn(hasty, () -> onOtherThread(() -> hasty.run("k", () -> "ahead")));
    assertThat(result).isEqualTo("ahead");
  }

  @Test
  void interruptedWaiterAndFailedTurnLeaveTheQueue() {
    Supplier<String> interrupted =
        () -> {
          Thread.currentThread().interrupt();
          return patient.run("k", () -> "out of turn");
        };
    assertThatThrownBy(() -> inTurn(patient, () -> onOtherThread(interrupted)))
        .hasCauseInstanceOf(UnavailableException.class);
    String result = inTurn(patient, () -> "next");
    assertThat(result).isEqualTo("next");
  }
}
