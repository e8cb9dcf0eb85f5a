package io.quorate.charts.draw;

import java.util.ArrayList;
import java.util.List;

/**
 * A picture of boxes, dots and texts, which {@link DrawingSvg} and {@link DrawingPng} render alike.
 * Unlike a {@link Picture}, it is laid out without Java's font libraries, which some installations
 * lack. The origin is the upper left corner.
 */
public final class Drawing {

  /** A colour, as RGB for the light and the dark scheme. */
  public enum Ink {
    PAPER(0xFFFFFF, 0x181A1B),
    TEXT(0x222222, 0xE6E6E6),
    FAINT(0x5B5B5B, 0xA8A8A8),
    MEASURED(0x0072B2, 0x63B7EA),
    THEORY(0xB34700, 0xF0A35E),
    THEORY_AREA(0xF5B971, 0x8A4B12),
    MEASURED_AREA(0x8CC4E8, 0x1F5C85),
    REST_AREA(0xD0D0D0, 0x4E5356);

    final int light;
    final int dark;

    Ink(int light, int dark) {
      this.light = light;
      this.dark = dark;
    }
  }

  /** Which point of a text's baseline its position names. */
  public enum Anchor {
    START,
    MIDDLE,
    END
  }

  /** One element, drawn over all earlier ones. */
  public sealed interface Element {
    Ink ink();

    Element moved(double right, double down);
  }

  /** A filled rectangle. A thin one serves as a line. */
  public record Box(double x, double y, double width, double height, Ink ink) implements Element {
    @Override
    public Box moved(double right, double down) {
      return new Box(x + right, y + down, width, height, ink);
    }
  }

  /** A filled circle around a point. */
  public record Dot(double x, double y, double radius, Ink ink) implements Element {
    @Override
    public Dot moved(double right, double down) {
      return new Dot(x + right, y + down, radius, ink);
    }
  }

  /** One line of text. */
  public record Text(double x, double y, String text, int size, Anchor anchor, Ink ink)
      implements Element {
    @Override
    public Text moved(double right, double down) {
      return new Text(x + right, y + down, text, size, anchor, ink);
    }
  }

  private final int width;
  private final List<Element> elements = new ArrayList<>();
  private int height;

  public Drawing(int width, int height) {
    this.width = width;
    this.height = height;
  }

  public void add(Element element) {
    elements.add(element);
  }

  /** Adds another drawing with its origin at this point. */
  public void add(Drawing part, double x, double y) {
    part.elements.forEach(element -> elements.add(element.moved(x, y)));
  }

  /** Extends the drawing downwards, and returns its former height. */
  public int extend(int more) {
    height += more;
    return height - more;
  }

  public int width() {
    return width;
  }

  public int height() {
    return height;
  }

  public List<Element> elements() {
    return List.copyOf(elements);
  }
}
