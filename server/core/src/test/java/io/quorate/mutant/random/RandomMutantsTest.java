package io.quorate.mutant.random;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.entry;

import io.quorate.mutant.MutantCompiler;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Shows the generator a class with known sites, and checks with known gaps. */
@Tag("slow")
final class RandomMutantsTest {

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

  private static final String STATEMENTS =
      """
      package io.quorate.core;
      import io.quorate.core.data.Invariants;
      public class Planted implements java.util.function.IntUnaryOperator {
        private final int step;
        private int calls;
        public Planted() {
          this(2);
        }
        Planted(int step) {
          this.step = step;
          this.calls = 0;
        }
        public int applyAsInt(int n) {
          Invariants.check(n < 1000, "small");
          int sum;
          sum = 0;
          int i = 0;
          for (i = 0; i < n; i++) sum += step;
          switch (n) {
            case 0 -> count();
            default -> calls++;
          }
          return sum;
        }
        void count() {
          calls = calls + 1;
        }
      }
      """;

  @Test
  void findsEachOperandButNoAssertionOrBinding() throws IOException {
    assertThat(SiteFinder.find("Planted.java", SOURCE))
        .filteredOn(site -> site.kind() == Site.Kind.NEGATION)
        .map(Site::toString)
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
  void findsEachStatementThatTheCompilerDoesNotNeed() throws IOException {
    assertThat(SiteFinder.find("Planted.java", STATEMENTS))
        .filteredOn(site -> site.kind() == Site.Kind.DELETION)
        .map(Site::toString)
        .containsExactly(
            "Planted.java:11 Planted.<init>: this.calls = 0;",
            "Planted.java:18 Planted.applyAsInt: sum += step;",
            "Planted.java:20 Planted.applyAsInt: count();",
            "Planted.java:21 Planted.applyAsInt: calls++;",
            "Planted.java:26 Planted.count: calls = calls + 1;");
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 3, 100})
  void negationSurvivesUnlessACheckReachesAndNoticesIt(int groupSize) throws Exception {
    // Both branches of the if return the same, and the last line is never reached.
    assertThat(killedByTwiceThree(SOURCE, groupSize))
        .containsExactlyInAnyOrder("Planted.applyAsInt: i != n", "Planted.applyAsInt: sum += 2;");
  }

  @Test
  void deletionSurvivesUnlessACheckNoticesIt() throws Exception {
    assertThat(killedByTwiceThree(STATEMENTS, 100))
        .containsExactlyInAnyOrder("Planted.applyAsInt: i < n", "Planted.applyAsInt: sum += step;");
  }

  @Test
  void mutantThatAnotherBypassesIsTriedAgain() {
    var check = new Check("nested", () -> MutantSwitch.isMutated(0) || !MutantSwitch.isMutated(1));
    assertThat(killers(check, 2)).containsOnlyKeys(1);
  }

  @Test
  void mutantsThatFailOnlyTogetherSurvive() {
    var check =
        new Check(
            "either",
            () -> Boolean.logicalOr(!MutantSwitch.isMutated(0), !MutantSwitch.isMutated(1)));
    assertThat(killers(check, 2)).isEmpty();
  }

  @Test
  void survivorsShareOneRunOfEachCheck() {
    var runs = new AtomicInteger();
    var check =
        new Check(
            "blind",
            () -> {
              IntStream.range(0, 10).forEach(MutantSwitch::isMutated);
              return runs.incrementAndGet() > 0;
            });
    assertThat(killers(check, 10)).isEmpty();
    assertThat(runs).as("one without mutants, and one with all").hasValue(2);
  }

  @Test
  void endlessLoopKillsEvenIfTheCheckSwallowsExceptions() {
    var check =
        new Check(
            "loop",
            () -> {
              try {
                while (MutantSwitch.evaluate(0, false)) {
                  Thread.onSpinWait();
                }
                return true;
              } catch (IllegalStateException swallowed) {
                return true;
              }
            });
    assertThat(killers(check, 1)).containsExactly(entry(0, check));
  }

  @Test
  void checkThatFailsWithoutAMutantEndsTheRun() {
    assertThatThrownBy(() -> new MutantRunner(List.of(new Check("broken", () -> false)), 0))
        .hasMessage("broken fails without a mutant");
  }

  @Test
  void noteMaySpanLines() {
    assertThat(SurvivorNotes.parse(List.of("# comment", "A.b: c > 0 #2", "  Only", "  text.", "")))
        .containsExactly(entry("A.b: c > 0 #2", "Only text."));
  }

  /** Plants the mutants of all sites at once. */
  private static Map<Integer, Check> killers(Check check, int siteCount) {
    return killers(check, siteCount, siteCount);
  }

  private static Map<Integer, Check> killers(Check check, int siteCount, int groupSize) {
    List<Integer> sites = IntStream.range(0, siteCount).boxed().toList();
    return new MutantRunner(List.of(check), siteCount)
        .killers(sites, groupSize, (site, killer) -> {});
  }

  private static List<String> killedByTwiceThree(String source, int groupSize)
      throws IOException, ReflectiveOperationException {
    var sources = new InstrumentedSources();
    sources.add("Planted.java", source);
    IntUnaryOperator twice = load(sources);
    var check = new Check("twice 3", () -> twice.applyAsInt(3) == 6);
    return killers(check, sources.sites().size(), groupSize).keySet().stream()
        .map(site -> sources.sites().get(site).name())
        .toList();
  }

  private static IntUnaryOperator load(InstrumentedSources sources)
      throws ReflectiveOperationException {
    return new MutantCompiler("core")
        .load("planted", sources.byFile())
        .loadClass("io.quorate.core.Planted")
        .asSubclass(IntUnaryOperator.class)
        .getDeclaredConstructor()
        .newInstance();
  }
}
