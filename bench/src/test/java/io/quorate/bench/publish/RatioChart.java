package io.quorate.bench.publish;

import io.quorate.bench.results.TableText;
import io.quorate.bench.tools.Samples;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;

/**
 * The ratios with their spread on a logarithmic axis, as SVG. It measures no text, so its bytes are
 * the same on every JDK.
 */
final class RatioChart {
  private static final int WIDTH = 910;
  private static final int PLOT_LEFT = 500;
  private static final int PLOT_RIGHT = 840;
  private static final int TOP = 34;
  private static final int LINE = 20;
  private static final int GROUP_GAP = 12;

  /** The colours are those of the sweep's charts. */
  private static final String STYLE =
      """
  <style>
  svg{--paper:#fff;--ink:#222;--grid:#d9d9d9;--better:#0072b2;--worse:#d55e00}
  @media (prefers-color-scheme:dark){svg{--paper:#181a1b;--ink:#e6e6e6;--grid:#44484b;--better:#4aa3e0;--worse:#f0813a}}
  rect{fill:var(--paper)}text{font:13px Helvetica,Arial,sans-serif;fill:var(--ink)}
  .grid{stroke:var(--grid)}.even{stroke:var(--ink)}
  .better{stroke:var(--better);fill:var(--better);stroke-width:2}
  .worse{stroke:var(--worse);fill:var(--worse);stroke-width:2}
  </style>
  """;

  private final StringBuilder svg = new StringBuilder();
  private final List<List<Comparison>> groups;

  /** The ends of the axis, as powers of two. */
  private final int lowest;

  private final int highest;

  private RatioChart(List<List<Comparison>> groups) {
    this.groups = groups;
    Samples all =
        new Samples(
            groups.stream()
                .flatMap(List::stream)
                .flatMap(each -> each.ratios().values().stream())
                .toList());
    lowest = Math.min(-1, (int) Math.floor(log2(all.min())));
    highest = Math.max(1, (int) Math.ceil(log2(all.max())));
  }

  static String of(PublishedRun run) {
    return new RatioChart(
            Arrays.stream(Section.values())
                .map(
                    section ->
                        section.rows().stream()
                            .filter(run::isComparison)
                            .map(run::comparison)
                            .toList())
                .filter(group -> !group.isEmpty())
                .toList())
        .draw();
  }

  private String draw() {
    int bottom = TOP + groups.stream().mapToInt(group -> GROUP_GAP + LINE * group.size()).sum();
    int height = bottom + 50;
    add(
        "<svg xmlns='http://www.w3.org/2000/svg' width='%1$d' height='%2$d' viewBox='0 0 %1$d %2$d' role='img'>",
        WIDTH, height);
    add("<title>The ratios of Quorate to other systems</title>");
    svg.append(STYLE);
    add("<rect width='%d' height='%d'/>", WIDTH, height);
    drawAxis(bottom);
    int y = TOP + GROUP_GAP / 2 + LINE / 2;
    for (List<Comparison> group : groups) {
      for (Comparison comparison : group) {
        drawRow(comparison, y);
        y += LINE;
      }
      y += GROUP_GAP;
    }
    add("</svg>");
    return svg.toString();
  }

  private void drawAxis(int bottom) {
    for (int power = lowest; power <= highest; power++) {
      double x = x(Math.scalb(1.0, power));
      add("<path class='%s' d='M%.1f %dV%d'/>", power == 0 ? "even" : "grid", x, TOP, bottom);
      text(x, bottom + 16, "middle", (power < 0 ? "1/" : "") + (1L << Math.abs(power)));
    }
    text(x(1) - 8, TOP - 10, "end", "← Quorate is worse");
    text(x(1) + 8, TOP - 10, "start", "Quorate is better →");
    text(
        (PLOT_LEFT + PLOT_RIGHT) / 2.0,
        bottom + 38,
        "middle",
        "ratio: the median round, and the range of all rounds");
  }

  private void drawRow(Comparison comparison, int y) {
    String side = comparison.ratio() < 1 ? "worse" : "better";
    text(
        PLOT_LEFT - 14, y + 4, "end", comparison.subject() + " vs " + comparison.operands().peer());
    add("<path class='grid' stroke-dasharray='1 3' d='M%d %dH%d'/>", PLOT_LEFT, y, PLOT_RIGHT);
    add(
        "<path class='%s' d='M%.1f %dH%.1f'/>",
        side, x(comparison.ratios().min()), y, x(comparison.ratios().max()));
    add("<circle class='%s' cx='%.1f' cy='%d' r='3'/>", side, x(comparison.ratio()), y);
    text(PLOT_RIGHT + 16, y + 4, "start", TableText.number(comparison.ratio()));
  }

  private void text(double x, int y, String anchor, String markdown) {
    String escaped = markdown.replace("`", "").replace("&", "&amp;").replace("<", "&lt;");
    add("<text x='%.1f' y='%d' text-anchor='%s'>%s</text>", x, y, anchor, escaped);
  }

  private double x(double ratio) {
    return PLOT_LEFT + (log2(ratio) - lowest) / (highest - lowest) * (PLOT_RIGHT - PLOT_LEFT);
  }

  private static double log2(double value) {
    return StrictMath.log(value) / StrictMath.log(2);
  }

  @SuppressWarnings("AnnotateFormatMethod") // The annotation is not on the class path.
  private void add(String format, Object... arguments) {
    svg.append(String.format(Locale.ROOT, format, arguments)).append('\n');
  }
}
