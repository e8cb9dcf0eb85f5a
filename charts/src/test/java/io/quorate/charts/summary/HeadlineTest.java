package io.quorate.charts.summary;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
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
    return Headline.of(medians);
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
    assertThat(Headline.of(fixed).warning()).isNull();
  }

  @Test
  void unexplainedTimeThatOutweighsTheFollowersIsNoise() {
    assertThat(of(true, 300, 500, 1500, 1600, 1700).warning()).contains("differs by 0.80 ms");
  }

  @Test
  void singleQuorumGivesNoSummary() {
    assertThat(of(true, 300).lines()).isEmpty();
  }
}
