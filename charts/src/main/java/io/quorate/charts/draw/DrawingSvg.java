package io.quorate.charts.draw;

import io.quorate.charts.EnumNames;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A {@link Drawing} as SVG. The light colours are attributes, because word processors ignore style
 * sheets.
 */
public final class DrawingSvg {
  /** The dark scheme, which a page with drawings must include. */
  public static final String DARK_RULES =
      Stream.of(Drawing.Ink.values())
          .map(
              ink ->
                  String.format(
                      Locale.ROOT, "svg.drawing [fill=\"#%06x\"]{fill:#%06x}", ink.light, ink.dark))
          .collect(Collectors.joining("", "@media (prefers-color-scheme: dark){", "}"));

  private DrawingSvg() {}

  /** For a page that has the {@link #DARK_RULES}. */
  public static String forPage(Drawing drawing, String title) {
    return svg(drawing, title, "");
  }

  /** As a file of its own. */
  public static String standalone(Drawing drawing, String title) {
    return svg(drawing, title, "<style>" + DARK_RULES + "</style>");
  }

  private static String svg(Drawing drawing, String title, String style) {
    StringBuilder svg = new StringBuilder();
    svg.append(
        String.format(
            Locale.ROOT,
            "<svg xmlns=\"http://www.w3.org/2000/svg\" class=\"drawing\" role=\"img\""
                + " width=\"%1$d\" height=\"%2$d\" viewBox=\"0 0 %1$d %2$d\" font-family=\"%3$s\">",
            drawing.width(),
            drawing.height(),
            BundledFont.FAMILIES));
    svg.append("<title>").append(escaped(title)).append("</title>").append(style);
    svg.append(
        element(new Drawing.Box(0, 0, drawing.width(), drawing.height(), Drawing.Ink.PAPER)));
    drawing.elements().forEach(element -> svg.append(element(element)));
    return svg.append("</svg>").toString();
  }

  private static String element(Drawing.Element element) {
    if (element instanceof Drawing.Box box) {
      return String.format(
          Locale.ROOT,
          "<rect x=\"%.1f\" y=\"%.1f\" width=\"%.1f\" height=\"%.1f\" fill=\"#%06x\"/>",
          box.x(),
          box.y(),
          box.width(),
          box.height(),
          box.ink().light);
    }
    if (element instanceof Drawing.Dot dot) {
      return String.format(
          Locale.ROOT,
          "<circle cx=\"%.1f\" cy=\"%.1f\" r=\"%.1f\" fill=\"#%06x\"/>",
          dot.x(),
          dot.y(),
          dot.radius(),
          dot.ink().light);
    }
    Drawing.Text text = (Drawing.Text) element;
    return String.format(
        Locale.ROOT,
        "<text x=\"%.1f\" y=\"%.1f\" font-size=\"%d\" text-anchor=\"%s\" fill=\"#%06x\">%s</text>",
        text.x(),
        text.y(),
        text.size(),
        EnumNames.of(text.anchor()),
        text.ink().light,
        escaped(text.text()));
  }

  private static String escaped(String text) {
    return text.replace("&", "&amp;").replace("<", "&lt;").replace(">", "&gt;");
  }
}
