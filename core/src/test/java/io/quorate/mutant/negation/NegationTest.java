package io.quorate.mutant.negation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.entry;

import io.quorate.mutant.MutantCompiler;
import java.io.IOException;
import java.util.List;
import java.util.function.IntUnaryOperator;
import org.junit.jupiter.api.Test;

/** Shows the generator a class with known conditions, and checks with known gaps. */
final class NegationTest {

  private static final String SOURCE =
      """
      package io.quorate.core;
      import io.quorate.core.data.Invariants;
      public class Planted implements java.util.function.IntUnaryOperator {
        public int applyAsInt(int n) {
          assert n < 1000;
          Invariants.check(n < 1000, "small");
          if (n < -1000) {
            throw new IllegalStateException();
          }
          int sum = 0;
          for (int i = 0; i != n; i++) {
            sum += 2;
          }
          Object boxed = sum;
          if (boxed instanceof Integer even && !(isLarge(even) || (n > 9 ? n > 9 : false))) {
            return even;
          }
          return Math.abs(n > 0 ? sum : -sum);
        }

        boolean isLarge(int n) {
          return n >= 100;
        }
      }
      """;

  @Test
  void findsEachOperandButNoAssertionOrBinding() throws IOException {
    assertThat(ConditionFinder.find("Planted.java", SOURCE))
        .map(Condition::toString)
        .containsExactly(
            "Planted.java:11 Planted.applyAsInt: i != n",
            "Planted.java:15 Planted.applyAsInt: isLarge(even)",
            "Planted.java:15 Planted.applyAsInt: n > 9 ? n > 9 : false",
            "Planted.java:15 Planted.applyAsInt: n > 9",
            "Planted.java:15 Planted.applyAsInt: n > 9 #2",
            "Planted.java:18 Planted.applyAsInt: n > 0",
            "Planted.java:22 Planted.isLarge: n >= 100");
  }

  @Test
  void mutantSurvivesUnlessACheckReachesAndNoticesIt() throws Exception {
    IntUnaryOperator twice = instrumented();
    var check = new Check("twice 3", () -> twice.applyAsInt(3) == 6);
    var runner = new MutantRunner(List.of(check));

    assertThat(runner.killerOf(0)).as("the loop's condition").contains(check);
    assertThat(runner.checksReaching(1)).containsExactly(check);
    assertThat(runner.killerOf(1)).as("both branches return the same").isEmpty();
    assertThat(runner.checksReaching(5)).isEmpty();
    assertThat(runner.killerOf(5)).as("never reached").isEmpty();
  }

  @Test
  void endlessLoopKillsEvenIfTheCheckSwallowsExceptions() {
    var check =
        new Check(
            "loop",
            () -> {
              try {
                while (ConditionSwitch.evaluate(0, false)) {
                  Thread.onSpinWait();
                }
                return true;
              } catch (IllegalStateException swallowed) {
                return true;
              }
            });
    assertThat(new MutantRunner(List.of(check)).killerOf(0)).contains(check);
  }

  @Test
  void checkThatFailsWithoutAMutantEndsTheRun() {
    assertThatThrownBy(() -> new MutantRunner(List.of(new Check("broken", () -> false))))
        .hasMessage("broken fails without a mutant");
  }

  @Test
  void noteMaySpanLines() {
    assertThat(SurvivorNotes.parse(List.of("# comment", "A.b: c > 0 #2", "  Only", "  text.", "")))
        .containsExactly(entry("A.b: c > 0 #2", "Only text."));
  }

  private static IntUnaryOperator instrumented() throws IOException, ReflectiveOperationException {
    var sources = new InstrumentedSources();
    sources.add("Planted.java", SOURCE);
    return new MutantCompiler("core")
        .load("planted", sources.byFile())
        .loadClass("io.quorate.core.Planted")
        .asSubclass(IntUnaryOperator.class)
        .getDeclaredConstructor()
        .newInstance();
  }
}
