package io.quorate.charts.summary;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.charts.Interval;
import io.quorate.charts.Sweep;
import io.quorate.charts.Sweeps;
import io.quorate.charts.Topology;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** One sentence states what a follower costs, or that noise hides it. */
final class HeadlineTest {

  private static final double[] PREDICTED = {200, 400, 600, 800, 1000};

  private static Headline of(boolean predicted, double... measured) {
    List<Headline.Median> medians = new ArrayList<>();
    for (int at = 0; at < measured.length; at++) {
      medians.add(
          new Headline.Median(at + 1, measured[at], predicted ? (Double) PREDICTED[at] : null));
    }
    return Headline.of(medians, rises(medians, 40), false);
  }

  private static Headline.Rises rises(List<Headline.Median> medians, double marginUs) {
    return (from, to) -> {
      double rise = medians.get(to).measured() - medians.get(from).measured();
      return Optional.of(new Interval(rise - marginUs, rise + marginUs));
    };
  }

  private static @Nullable String step(List<Headline.Median> medians, Topology topology) {
    return Headline.step(medians, rises(medians, 40), topology);
  }

  @Test
  void sentenceStatesWhatTheDelayExplains() {
    assertThat(of(true, 400, 630, 860, 1090, 1320).lines())
        .containsExactly(
            "Each further follower costs about 0.23 ms at the median (0.22 to 0.24 ms); the injected delay explains 0.20 ms of it.");
    assertThat(of(true, 400, 600, 800, 1000, 1200).sentence()).endsWith("explains all of it.");
    assertThat(of(false, 400, 430, 460, 490, 520).lines())
        .containsExactly(
            "Each further follower costs about 0.03 ms at the median (0.02 to 0.04 ms).");
  }

  @Test
  void costWhoseIntervalIncludesZeroIsNotStated() {
    Headline story = of(false, 400, 410, 420, 430, 435);
    assertThat(story.warning()).startsWith("NOISE: ").contains("includes zero");
    assertThat(story.sentence()).contains("cannot be told");
  }

  @Test
  void costBelowAFallOfTheMedianIsNotStated() {
    assertThat(of(false, 5_599, 4_702, 5_464, 6_996, 6_660).sentence()).contains("cannot be told");
  }

  @Test
  void costWithoutAnIntervalIsNotStated() {
    assertThat(Headline.of(Sweeps.complete()).sentence()).startsWith("The median is ");
  }

  @Test
  void stepWhoseIntervalIncludesZeroIsNotNamed() {
    List<Headline.Median> medians = medians(2, 3);
    assertThat(Headline.step(medians, rises(medians, 80_000), Sweeps.twoContinents())).isNull();
  }

  @Test
  void costThatFallsWithMoreFollowersIsNoise() {
    for (boolean predicted : new boolean[] {true, false}) {
      Headline story = of(predicted, 1500, 700, 800, 1000, 1200);
      assertThat(story.warning()).startsWith("NOISE: the median falls from w=1 to w=2");
      assertThat(story.sentence()).contains("cannot be told");
    }
  }

  @Test
  void smallDropWithAFixedDelayIsNotNoise() {
    List<Headline.Median> fixed =
        List.of(new Headline.Median(1, 5_300, 5_000.0), new Headline.Median(2, 5_290, 5_000.0));
    assertThat(Headline.of(fixed, rises(fixed, 40), false).warning()).isNull();
  }

  @Test
  void unexplainedTimeThatOutweighsTheFollowersIsNoise() {
    assertThat(of(true, 300, 500, 1500, 1600, 1700).warning()).contains("differs by 0.80 ms");
  }

  @Test
  void singleQuorumGivesNoSummary() {
    Sweep one =
        Sweeps.with(
            Sweeps.complete(), Map.of("results", Sweeps.complete().results().subList(0, 3)));
    assertThat(Headline.of(one).lines()).isEmpty();
  }

  private static List<Headline.Median> medians(int... quorums) {
    double[] measured = {1_000, 1_400, 79_400, 80_500, 82_000};
    return IntStream.of(quorums)
        .mapToObj(w -> new Headline.Median(w, measured[w - 1], null))
        .toList();
  }

  @Test
  void headlineNamesTheFirstQuorumThatNeedsASlowLink() {
    Topology own =
        new Topology(
            null,
            Sweeps.twoContinents().links().stream()
                .map(link -> new Topology.Link(link.minMs(), link.maxMs()))
                .toList());

    assertThat(step(medians(1, 2, 3, 4, 5), Sweeps.twoContinents()))
        .isEqualTo("w=3 is the first quorum that has to cross the ocean: +78.0 ms at the median.");
    assertThat(step(medians(2, 3), own))
        .startsWith("w=3 is the first quorum that has to wait for a link of 76 to 84 ms");
  }

  @Test
  void unequalLinksWithoutAStepGiveBothEnds() {
    assertThat(Headline.span(medians(1, 3, 5)))
        .isEqualTo("The median is 1.00 ms at w=1 and 82.0 ms at w=5.");
  }

  @Test
  void headlineNamesNoStepThatWasNotMeasuredOrDoesNotExist() {
    assertThat(step(medians(1, 3, 5), Sweeps.twoContinents())).isNull();
    assertThat(step(medians(1, 2, 3), Topology.uniform(5, 5, 5))).isNull();
  }
}
