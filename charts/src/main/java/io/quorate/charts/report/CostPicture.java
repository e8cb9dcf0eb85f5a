package io.quorate.charts.report;

import io.quorate.charts.Statistic;
import io.quorate.charts.Sweep;
import io.quorate.charts.Topology;
import io.quorate.charts.draw.Drawing;
import io.quorate.charts.draw.Drawing.Anchor;
import io.quorate.charts.draw.Drawing.Ink;
import io.quorate.charts.draw.Lines;
import io.quorate.charts.plot.Caption;
import io.quorate.charts.plot.Pictures;
import io.quorate.charts.summary.Cost;
import io.quorate.charts.summary.Rest;
import java.util.ArrayList;
import java.util.List;

/**
 * The picture to hand in: the median and the mean of each quorum, divided into the links' delay and
 * the rest, above their steps.
 */
public final class CostPicture {
  static final String TITLE = "What each write quorum costs";

  private static final int WIDTH = 760;
  private static final int MARGIN = 12;
  private static final int LEGEND_HEIGHT = 20;

  /** An upper bound of the mean width of a character in prose, as a share of the font's size. */
  private static final double CHARACTER_WIDTH = 0.49;

  private final Sweep sweep;
  private final List<Sweep.Result> writes;
  private final Cost median;
  private final Cost mean;
  private final Rest rest;

  /** For a sweep that has {@link Pictures#lightestWrites}. */
  public CostPicture(Sweep sweep) {
    this.sweep = sweep;
    writes = Pictures.lightestWrites(sweep);
    median = Cost.of(sweep, Statistic.P50);
    mean = Cost.of(sweep, Statistic.MEAN);
    rest = Rest.of(sweep);
  }

  /** Both panels, with a title and a caption, for use in another document. */
  public Drawing whole() {
    Drawing picture = new Drawing(WIDTH, MARGIN);
    addText(picture, List.of(TITLE), 20, Anchor.MIDDLE);
    addText(picture, List.of(Caption.subtitle(sweep, writes.get(0))), 13, Anchor.MIDDLE);
    Drawing left = titled("Median write latency, ms", median());
    Drawing right = titled("Mean write latency, ms", mean());
    int top = picture.extend(left.height() + 2 * MARGIN) + MARGIN;
    picture.add(left, MARGIN, top);
    picture.add(right, WIDTH - MARGIN - right.width(), top);
    addText(picture, caption(), 12, Anchor.START);
    picture.extend(MARGIN);
    return picture;
  }

  Drawing median() {
    return panel(median);
  }

  Drawing mean() {
    return panel(mean);
  }

  /** A line on the theory, a line on the rest, and each warning. */
  private List<String> caption() {
    boolean whiskers = median.levels().stream().anyMatch(level -> level.interval() != null);
    List<String> lines = new ArrayList<>();
    lines.add(theory() + (whiskers ? " Whiskers: 95 % confidence." : ""));
    lines.add(rest.sentence());
    lines.addAll(Caption.warnings(sweep));
    return lines;
  }

  /** Where the figures of theory come from. */
  String theory() {
    Topology topology = sweep.settings().topology();
    if (topology.hasRealDelay()) {
      return "Theory: the wait for the w-th fastest follower, from round trips and injected delays alone.";
    }
    return topology.maxMs() == 0
        ? "No delay was injected, so in theory no quorum waits longer than another."
        : "Theory: the wait for the w-th fastest follower, computed from the injected delay alone.";
  }

  private Drawing panel(Cost cost) {
    Drawing panel = new Drawing(CostPanel.WIDTH, LEGEND_HEIGHT);
    String delay = sweep.settings().topology().hasRealDelay() ? "links' delay" : "injected delay";
    int y = 14;
    CostPanel.swatch(panel, 0, y, Ink.THEORY_AREA, delay + " (theory)");
    CostPanel.swatch(panel, 152, y, Ink.REST_AREA, rest.label());
    panel.add(new Drawing.Dot(254, y - 4, CostPanel.DOT_RADIUS, Ink.MEASURED));
    panel.add(new Drawing.Text(263, y, "measured", 12, Anchor.START, Ink.TEXT));
    Drawing bars = CostPanel.of(cost, List.of(median, mean));
    panel.add(bars, 0, panel.extend(bars.height()));
    return panel;
  }

  private static Drawing titled(String title, Drawing panel) {
    Drawing titled = new Drawing(panel.width(), 22);
    titled.add(new Drawing.Text(0, 16, title, 16, Anchor.START, Ink.TEXT));
    titled.add(panel, 0, titled.extend(panel.height()));
    return titled;
  }

  /** Appends the paragraphs below all that the picture has so far. */
  private static void addText(Drawing picture, List<String> paragraphs, int size, Anchor anchor) {
    double maxLength = (WIDTH - 2 * MARGIN) / (CHARACTER_WIDTH * size);
    double x = anchor == Anchor.START ? MARGIN : WIDTH / 2.0;
    for (String line : Lines.wrap(paragraphs, candidate -> candidate.length() <= maxLength)) {
      int top = picture.extend(size * 7 / 5);
      picture.add(new Drawing.Text(x, top + size, line, size, anchor, Ink.TEXT));
    }
  }
}
