package io.quorate.charts.summary;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.charts.Sweep;
import io.quorate.charts.Sweeps;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Five followers, injected delay of 0.1 to 1 ms, and a little on top. */
@Tag("slow")
final class QuorumAdvisorTest {

  private static List<String> chosen(@Nullable Double p99Us, int lose, @Nullable Double stale) {
    return QuorumAdvisor.lines(
        Sweeps.withStaleness(), new QuorumAdvisor.Requirements(p99Us, lose, stale));
  }

  private static double p99(int quorum) {
    return Sweeps.complete()
        .of(Sweep.Load.LIGHT, Sweep.Delay.INJECTED, Sweep.Operation.WRITE)
        .stream()
        .filter(result -> result.quorum() == quorum)
        .mapToDouble(result -> java.util.Objects.requireNonNull(result.latency()).p99().us())
        .findFirst()
        .orElseThrow();
  }

  @Test
  void smallestQuorumThatSurvivesTheLossIsChosen() {
    assertThat(chosen(p99(2) + 1, 2, null))
        .contains("choose w=2, MIN_WRITE_QUORUM=2 and local reads at any node");
  }

  @Test
  void confirmedReadsAreChosenWhereLocalOnesAreTooOftenStale() {
    assertThat(chosen(p99(2) + 1, 1, 0.01))
        .contains("choose w=1, MIN_WRITE_QUORUM=1 and reads with consistency=confirmed");
  }

  @Test
  void greaterQuorumIsChosenIfItMakesLocalReadsFreshEnough() {
    assertThat(chosen(null, 0, 0.01))
        .contains("choose w=5, MIN_WRITE_QUORUM=1 and local reads at any node");
  }

  @Test
  void writesContinueWithoutTheLostNodes() {
    assertThat(chosen(null, 1, 0.01))
        .contains("choose w=1, MIN_WRITE_QUORUM=1 and reads with consistency=confirmed")
        .anyMatch(line -> line.endsWith("writes continue with up to 4 followers lost"));
  }

  @Test
  void conflictingRequirementIsNamed() {
    assertThat(chosen(1.0, 2, null))
        .contains("no write quorum fits; relax one requirement:")
        .anyMatch(line -> line.startsWith("  --p99: w=2 tolerates the loss of 2 nodes"));
  }

  @Test
  void toleratedLossMustLeaveAMajority() {
    assertThat(chosen(null, 3, null)).last().asString().startsWith("--lose 3 must be lowered");
  }

  @Test
  void adviceForUnequalLinksSaysWhereLocalReadsAreFresh() {
    assertThat(
            QuorumAdvisor.lines(
                Sweeps.withIntervals(Sweeps.twoContinents(), 0.01),
                new QuorumAdvisor.Requirements(null, 2, 0.01)))
        .contains(
            "  local reads behind a link of 0.5 to 1.5 ms: 0.0 % stale, predicted; fresh enough",
            "  local reads behind a link of 76 to 84 ms: 100.0 % stale, predicted");
  }

  @Test
  void readsThatCrossedARealNetworkDoNotMakeLocalReadsLookFresh() {
    // At w=1, 72 % were measured, and 79 % are predicted.
    Sweep real =
        Sweeps.with(
            Sweeps.withStaleness(), Map.of("settings", Sweeps.withRoundTrip(0.02).settings()));

    assertThat(chosen(p99(1) + 1, 1, 0.75)).anyMatch(line -> line.endsWith("at any node"));
    assertThat(QuorumAdvisor.lines(real, new QuorumAdvisor.Requirements(p99(1) + 1, 1, 0.75)))
        .anyMatch(line -> line.endsWith("consistency=confirmed"));
  }
}
