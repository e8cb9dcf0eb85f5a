package io.quorate.charts.report;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.quorate.charts.Sweep;
import io.quorate.charts.Sweeps;
import io.quorate.charts.Topology;
import io.quorate.charts.draw.Drawing;
import io.quorate.charts.draw.Drawing.Ink;
import io.quorate.charts.draw.DrawingSvg;
import io.quorate.charts.draw.SvgFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class CostPictureTest {
  @Test
  void columnsAreDividedIntoTheDelayAndTheRest() {
    Drawing panel = new CostPicture(Sweeps.loaded()).median();

    for (int quorum = 1; quorum <= Sweeps.FOLLOWERS; quorum++) {
      double measuredUs = Sweeps.micros(Sweep.Load.LOADED, Sweep.Delay.INJECTED, quorum, 50);
      double delayUs = Sweeps.prediction(quorum, Sweeps.FOLLOWERS, 100, 1000).quantile(0.5);
      // The first box of each colour is the legend's.
      Drawing.Box delay = boxes(panel, Ink.THEORY_AREA).get(quorum);
      Drawing.Box rest = boxes(panel, Ink.REST_AREA).get(quorum);
      assertThat(rest.y() + rest.height()).isCloseTo(delay.y(), within(1e-6));
      assertThat(delay.height() / (delay.height() + rest.height()))
          .isCloseTo(delayUs / measuredUs, within(1e-6));
    }
  }

  @Test
  void stepsOfTheoryDoNotDependOnTheMeasurement() {
    Drawing usual = new CostPicture(Sweeps.loaded()).mean();
    Drawing slower = new CostPicture(Sweeps.slower(Sweeps.loaded(), 3, 2)).mean();

    assertThat(texts(usual, Ink.THEORY))
        .containsExactly("+0.15", "+0.15", "+0.15", "+0.15", "theory")
        .isEqualTo(texts(slower, Ink.THEORY));
    assertThat(texts(usual, Ink.MEASURED)).containsSubsequence("1.45", "1.87", "+0.42");
    assertThat(texts(slower, Ink.MEASURED)).anyMatch(text -> text.startsWith("−"));
  }

  @Test
  void captionHasTwoLinesAndNothingIsCalledAPrediction() {
    for (Sweep sweep :
        List.of(
            Sweeps.loaded(),
            Sweeps.complete(),
            Sweeps.withIntervals(Sweeps.twoContinents(), 0.1),
            Sweeps.withIntervals(Topology.uniform(5, 0, 0), 0.1),
            Sweeps.withRoundTrip(0.01))) {
      List<String> texts = texts(new CostPicture(sweep).whole(), Ink.TEXT);

      assertThat(texts.get(texts.size() - 2)).matches("(Theory:|No delay) .*\\.");
      assertThat(String.join(" ", texts)).doesNotContain("predict", "seed", "Java");
    }
  }

  @Test
  void quorumThatMissedItsRateIsNotDividedAndTheCaptionWarns() {
    CostPicture picture = new CostPicture(Sweeps.open());

    assertThat(boxes(picture.mean(), Ink.REST_AREA)).as("the legend, and w=1 to 4").hasSize(5);
    assertThat(texts(picture.whole(), Ink.TEXT))
        .anyMatch(text -> text.startsWith("RATE NOT REACHED: open w=5"));
  }

  @Test
  void singleQuorumHasNoSteps() {
    Sweep sweep = Sweeps.with(Sweeps.complete(), Map.of("results", List.of(Sweeps.atQuorumZero())));

    assertThat(texts(new CostPicture(sweep).whole(), Ink.TEXT))
        .contains("w=0")
        .doesNotContain("Step, ms");
  }

  @Test
  void svgKeepsTheTextOfASweepAsText() throws IOException {
    Topology named = new Topology("<script>&", Sweeps.twoContinents().links());
    Drawing picture = new CostPicture(Sweeps.withIntervals(named, 0.1)).whole();

    SvgFile svg =
        SvgFile.parse(DrawingSvg.standalone(picture, "cost").getBytes(StandardCharsets.UTF_8));

    assertThat(svg.elements("script")).isEmpty();
    assertThat(svg.texts()).anyMatch(text -> text.contains("<script>&"));
  }

  private static List<Drawing.Box> boxes(Drawing drawing, Ink ink) {
    return elements(drawing, Drawing.Box.class, ink);
  }

  private static List<String> texts(Drawing drawing, Ink ink) {
    return elements(drawing, Drawing.Text.class, ink).stream().map(Drawing.Text::text).toList();
  }

  private static <T> List<T> elements(Drawing drawing, Class<T> type, Ink ink) {
    return drawing.elements().stream()
        .filter(element -> type.isInstance(element) && element.ink() == ink)
        .map(type::cast)
        .toList();
  }
}
