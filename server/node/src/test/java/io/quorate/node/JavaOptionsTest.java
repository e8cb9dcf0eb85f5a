package io.quorate.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;

final class JavaOptionsTest {

  @Test
  void firstOptionMakesJavaIgnoreUnknownOnes() throws IOException {
    assertThat(options().get(0)).isEqualTo("-XX:+IgnoreUnrecognizedVMOptions");
  }

  /** Compact object headers can corrupt copied arrays: JDK-8380060. */
  @Test
  void compactObjectHeadersStayOff() throws IOException {
    assertThat(options()).doesNotContain("-XX:+UseCompactObjectHeaders");
  }

  /** Java does not start if a diagnostic option comes before the one that unlocks them. */
  @Test
  void adapterCachingIsUnlockedAndThenDisabled() throws IOException {
    assertThat(options())
        .containsSubsequence("-XX:+UnlockDiagnosticVMOptions", "-XX:-AOTAdapterCaching");
  }

  @Test
  void concurrentRefinementIsUnlockedAndThenDisabled() throws IOException {
    assertThat(options())
        .containsSubsequence("-XX:+UnlockDiagnosticVMOptions", "-XX:-G1UseConcRefinement");
  }

  /** The same goes for an experimental option. */
  @Test
  void youngGenerationMayShrinkOnceThatIsUnlocked() throws IOException {
    assertThat(options())
        .containsSubsequence("-XX:+UnlockExperimentalVMOptions", "-XX:G1NewSizePercent=0")
        .containsSubsequence(
            "-XX:+UnlockExperimentalVMOptions", "-XX:G1ExpandByPercentOfAvailable=1");
  }

  /** Java 27 renames the threshold, and would warn of the old name at every start. */
  @Test
  void markingThresholdHasBothNamesAndNoWarning() throws IOException {
    assertThat(options())
        .containsSequence(
            "-XX:G1IHOP=70",
            "-XX:-PrintWarnings",
            "-XX:InitiatingHeapOccupancyPercent=70",
            "-XX:+PrintWarnings");
  }

  /** This lets every program that starts nodes read the file as the java command does. */
  @Test
  void everyLineIsACommentOrOneOptionWithoutQuotes() throws IOException {
    assertThat(options())
        .allSatisfy(option -> assertThat(option).startsWith("-").doesNotContainPattern("[\\s'\"]"));
  }

  private static List<String> options() throws IOException {
    try (InputStream file = Main.class.getResourceAsStream("java.options")) {
      String text = new String(Objects.requireNonNull(file).readAllBytes(), StandardCharsets.UTF_8);
      return text.lines().filter(line -> !line.startsWith("#")).toList();
    }
  }
}
