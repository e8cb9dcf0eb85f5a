package io.quorate.loadgen.play;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.loadgen.play.Attempts.Attempt;
import java.util.OptionalInt;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Each action belongs to one exercise, whose charts show nothing of another. */
final class AttemptsTest {

  private long millis;
  private final Attempts attempts = new Attempts(() -> millis);

  @BeforeEach
  void openPage() {
    attempts.select(OptionalInt.of(1));
  }

  @Test
  void chartsFollowTheLastActionAndTheVerdictFollowsTheWholeAttempt() {
    act(4, 50_000);
    act(4, 60_000);
    millis = 61_000;
    assertThat(attempts.all()).containsExactly(new Attempt(4, 15_000, 50_000, 61_000, 61_000));
    millis = 200_000;
    assertThat(attempts.all()).containsExactly(new Attempt(4, 15_000, 50_000, 100_000, 200_000));
  }

  @Test
  void openingAnExerciseNeitherBeginsNorEndsAnAttempt() {
    act(3, 1_000);
    attempts.select(OptionalInt.of(5));
    millis = 9_000;
    assertThat(attempts.all()).containsExactly(new Attempt(3, 0, 1_000, 9_000, 9_000));
  }

  @Test
  void anActionElsewhereEndsTheAttemptBeforeItsEffects() {
    act(3, 1_000);
    act(6, 5_000);
    attempts.select(OptionalInt.empty());
    millis = 7_000;
    attempts.recordAction();
    assertThat(attempts.all())
        .containsExactly(
            new Attempt(3, 0, 1_000, 4_999, 4_999), new Attempt(6, 0, 5_000, 6_999, 6_999));
  }

  @Test
  void noAttemptIncludesAResetOrTheReloadAfterIt() {
    act(4, 1_000);
    millis = 2_000;
    attempts.beginReset();
    act(4, 3_000);
    millis = 4_000;
    attempts.endReset();
    millis = 4_500;
    openPage();
    act(4, 5_000);
    assertThat(attempts.all())
        .containsExactly(
            new Attempt(4, 0, 1_000, 1_999, 1_999), new Attempt(4, 4_500, 5_000, 5_000, 5_000));
  }

  @Test
  void theLastTwoAttemptsAtEachExerciseAreKept() {
    for (int second = 1; second <= 6; second++) {
      act(1 + second % 2, second * 1_000L);
    }
    assertThat(attempts.all())
        .extracting(Attempt::firstActionMs)
        .containsExactly(3_000L, 4_000L, 5_000L, 6_000L);
  }

  private void act(int exercise, long atMillis) {
    millis = atMillis;
    attempts.select(OptionalInt.of(exercise));
    attempts.recordAction();
  }
}
