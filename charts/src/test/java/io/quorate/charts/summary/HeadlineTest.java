package io.quorate.charts.summary;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.charts.Sweeps;
import io.quorate.charts.Topology;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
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
    return Headline.of(medians, false);
  }

  @Test
  void sentenceStatesWhatTheDelayExplains() {
    assertThat(of(true, 400, 630, 860, 1090, 1320).lines())
        .containsExactly(
            "Each further follower costs about 0.23 ms at the median; the injected delay explains"
                + " 0.20 of it.");
    assertThat(of(true, 400, 600, 800, 1000, 1200).sentence()).endsWith("explains all of it.");
    assertThat(of(false, 400, 410, 420, 430, 440).lines())
        .containsExactly("Each further follower costs about 0.01 ms at the median.");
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
    assertThat(Headline.of(fixed, false).warning()).isNull();
  }

  @Test
  void unexplainedTimeThatOutweighsTheFollowersIsNoise() {
    assertThat(of(true, 300, 500, 1500, 1600, 1700).warning()).contains("differs by 0.80 ms");
  }

  @Test
  void singleQuorumGivesNoSummary() {
    assertThat(of(true, 300).lines()).isEmpty();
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

    assertThat(Headline.step(medians(1, 2, 3, 4, 5), Sweeps.twoContinents()))
        .isEqualTo("w=3 is the first quorum that has to cross the ocean: +78.0 ms at the median.");
    assertThat(Headline.step(medians(2, 3), own))
        .startsWith("w=3 is the first quorum that has to wait for a link of 76 to 84 ms");
  }

  @Test
  void unequalLinksWithoutAStepGiveBothEnds() {
    assertThat(Headline.span(medians(1, 3, 5)))
        .isEqualTo("The median is 1.00 ms at w=1 and 82.0 ms at w=5.");
  }

  @Test
  void headlineNamesNoStepThatWasNotMeasuredOrDoesNotExist() {
    assertThat(Headline.step(medians(1, 3, 5), Sweeps.twoContinents())).isNull();
    assertThat(Headline.step(medians(1, 2, 3), Topology.uniform(5, 5, 5))).isNull();
  }
}
