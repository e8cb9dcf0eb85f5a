package io.quorate.charts.report;

import io.quorate.charts.Numbers;
import io.quorate.charts.Timeline;
import java.util.List;
import java.util.Objects;
import java.util.stream.DoubleStream;
import org.jspecify.annotations.Nullable;

/** Draws a key's timeline as rows of bars. HTML, unlike SVG, keeps its text legible on a phone. */
final class TimelineFigure {
  /** The classes {@code value0} and so on of the style sheet. */
  private static final int COLOURS = 6;

  /** The axis continues this far beyond the last event, so that the last values have a bar. */
  private static final double MARGIN = 1.25;

  private final Html html;
  private final Timeline timeline;
  private final double endMs;

  /**
   * @param longestDelayMs after the last write; later reads appear only as the final value
   */
  TimelineFigure(Html html, Timeline timeline, double longestDelayMs) {
    this.html = html;
    this.timeline = timeline;
    double confirmedMs =
        timeline.writes().stream().mapToDouble(Timeline.Write::confirmedMs).max().orElse(0);
    DoubleStream readsMs =
        timeline.nodes().stream()
            .flatMap(node -> node.reads().stream())
            .mapToDouble(Timeline.Read::atMs)
            .filter(atMs -> atMs <= 2 * (confirmedMs + longestDelayMs));
    endMs = MARGIN * Math.max(Math.max(1, confirmedMs), readsMs.max().orElse(0));
  }

  void write() {
    html.open("figure", "class", "timeline").open("div", "class", "rows");
    html.element("span", "").open("span", "class", "axis");
    html.element("span", "0").element("span", Numbers.brief(endMs) + " ms").close("span");
    html.element("span", "in the end", "class", "axis");
    for (Timeline.Write write : timeline.writes()) {
      html.element("span", write.value() == null ? "delete" : "write " + write.value())
          .open("span", "class", "track");
      bar(write.value(), "", write.sentMs(), write.confirmedMs());
      html.close("span").element("span", write.unconfirmed() ? "not confirmed" : "confirmed");
    }
    timeline.nodes().forEach(this::node);
    html.close("div");
    html.element(
        "figcaption",
        "Key "
            + timeline.key()
            + " at w="
            + timeline.quorum()
            + ". The fruit names are the test values. A write's bar runs from request to response. A node's bar begins when a read first found that value.");
    html.close("figure");
  }

  private void node(Timeline.Node node) {
    html.element("span", node.name()).open("span", "class", "track node");
    List<Timeline.Read> reads = node.reads();
    String last = "not read";
    for (int at = 0; at < reads.size(); at++) {
      Timeline.Read read = reads.get(at);
      last = Objects.requireNonNullElse(read.value(), "missing");
      bar(
          read.value(),
          last,
          read.atMs(),
          at + 1 < reads.size() ? reads.get(at + 1).atMs() : endMs);
    }
    html.close("span").element(node.wrong() ? "strong" : "span", node.wrong() ? last + " ✗" : last);
  }

  private void bar(@Nullable String value, String label, double fromMs, double toMs) {
    if (fromMs >= endMs) {
      return;
    }
    List<String> values =
        timeline.writes().stream().map(Timeline.Write::value).filter(Objects::nonNull).toList();
    int index = value == null ? -1 : values.indexOf(value);
    html.element(
        "span",
        label,
        "class",
        index < 0 ? "none" : "value" + index % COLOURS,
        "title",
        Objects.requireNonNullElse(value, label) + ", from " + Numbers.brief(fromMs) + " ms",
        "style",
        "left:" + percent(fromMs) + ";width:" + percent(Math.min(toMs, endMs) - fromMs));
  }

  private String percent(double ms) {
    return Numbers.fixed(100 * ms / endMs, 1) + "%";
  }
}
