package io.quorate.it.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.loadgen.history.HistoryChecker;
import io.quorate.loadgen.history.Operation;
import io.quorate.loadgen.history.Operation.Kind;
import io.quorate.loadgen.history.Operation.Outcome;
import io.quorate.loadgen.history.Violation;
import java.util.List;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Compares the history checker with OpenSearch's, which tries all orders, on small histories. */
final class HistoryCheckerCrossCheckTest {

  private static final int HISTORIES = 40_000;

  /** More histories than this must be accepted, and more than this refused. */
  private static final int MIN_PER_VERDICT = HISTORIES / 8;

  private final long seed = Long.getLong("quorate.seed", System.nanoTime());
  private int accepted;
  private int refused;
  private int skipped;

  @Test
  @Tag("slow")
  void checkersAgreeOnSoundAndDamagedHistories() {
    System.out.println("seed of the histories: " + seed + " (-Dquorate.seed)");
    for (int number = 0; number < HISTORIES; number++) {
      RandomHistory history = new RandomHistory(new SplittableRandom(seed + number));
      boolean sound = number % 3 == 0;
      for (int times = number % 3; times > 0; times--) {
        history.damage();
      }
      compare(number, sound, history.operations());
    }
    System.out.println(accepted + " accepted, " + refused + " refused, " + skipped + " skipped");
    assertThat(accepted).isGreaterThan(MIN_PER_VERDICT);
    assertThat(refused).isGreaterThan(MIN_PER_VERDICT);
    assertThat(skipped).isLessThan(HISTORIES / 50);
  }

  /**
   * With a delete of unknown version, or a write that may have vanished with its epoch, the checker
   * may accept more histories, as documented, but never fewer.
   */
  private void compare(int number, boolean sound, List<Operation> history) {
    List<Violation> violations = HistoryChecker.violations(history);
    boolean linearizable = VersionedRegister.isLinearizable(history);
    String description =
        "seed " + seed + ", history " + number + ": " + format(history) + "\nfound " + violations;
    if (sound) {
      assertThat(linearizable).as("undamaged, %s", description).isTrue();
    }
    if (violations.isEmpty() && !linearizable && isAmbiguous(history)) {
      skipped++;
      return;
    }
    assertThat(violations.isEmpty()).as(description).isEqualTo(linearizable);
    if (linearizable) {
      accepted++;
    } else {
      refused++;
    }
  }

  private static boolean isAmbiguous(List<Operation> history) {
    return history.stream()
        .anyMatch(
            operation ->
                operation.revision() == null
                    ? operation.kind() == Kind.DELETE
                    : operation.outcome() == Outcome.UNKNOWN && isOfOldEpoch(operation, history));
  }

  private static boolean isOfOldEpoch(Operation write, List<Operation> history) {
    long epoch = Objects.requireNonNull(write.revision()).epoch();
    return history.stream()
        .map(Operation::revision)
        .anyMatch(revision -> revision != null && revision.epoch() > epoch);
  }

  private static String format(List<Operation> history) {
    return history.stream()
        .map(Operation::toString)
        .collect(Collectors.joining("\n  ", "\n  ", ""));
  }
}
