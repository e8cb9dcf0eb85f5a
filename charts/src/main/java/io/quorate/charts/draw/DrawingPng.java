package io.quorate.charts.draw;

import java.awt.Color;
import java.awt.Graphics2D;
import java.awt.RenderingHints;
import java.awt.geom.Ellipse2D;
import java.awt.geom.Rectangle2D;
import java.io.IOException;

/** A {@link Drawing} as PNG, in light colours. */
public final class DrawingPng {
  private DrawingPng() {}

  public static byte[] of(Drawing drawing) throws IOException {
    Style.prepare();
    return Png.of(drawing.width(), drawing.height(), graphics -> paint(graphics, drawing));
  }

  private static void paint(Graphics2D graphics, Drawing drawing) {
    graphics.setRenderingHint(RenderingHints.KEY_ANTIALIASING, RenderingHints.VALUE_ANTIALIAS_ON);
    graphics.setRenderingHint(
        RenderingHints.KEY_FRACTIONALMETRICS, RenderingHints.VALUE_FRACTIONALMETRICS_ON);
    paint(graphics, new Drawing.Box(0, 0, drawing.width(), drawing.height(), Drawing.Ink.PAPER));
    drawing.elements().forEach(element -> paint(graphics, element));
  }

  private static void paint(Graphics2D graphics, Drawing.Element element) {
    graphics.setColor(new Color(element.ink().light));
    if (element instanceof Drawing.Box box) {
      graphics.fill(new Rectangle2D.Double(box.x(), box.y(), box.width(), box.height()));
    } else if (element instanceof Drawing.Dot dot) {
      double radius = dot.radius();
      graphics.fill(
          new Ellipse2D.Double(dot.x() - radius, dot.y() - radius, 2 * radius, 2 * radius));
    } else if (element instanceof Drawing.Text text) {
      double width = BundledFont.width(text.text(), text.size());
      double left =
          switch (text.anchor()) {
            case START -> text.x();
            case MIDDLE -> text.x() - width / 2;
            case END -> text.x() - width;
          };
      graphics.setFont(BundledFont.size(text.size()));
      graphics.drawString(text.text(), (float) left, (float) text.y());
    }
  }
}
