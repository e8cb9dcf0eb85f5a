package io.quorate.charts.draw;

import java.awt.Font;
import java.awt.FontFormatException;
import java.awt.font.FontRenderContext;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;

/**
 * The one font of all charts. It is in the jar, so that a machine without any font draws the same
 * pictures as any other.
 *
 * <p>Java's drawing code scans the machine's fonts on first use, whichever font is requested. If it
 * finds none, it fails until the process ends. So this class must run first: it writes the font to
 * a temporary directory, together with a font configuration that maps every logical font to it, and
 * makes Java use that configuration and no screen. Properties that the user has set are not
 * overridden.
 */
final class BundledFont {
  /**
   * The names of the font in a picture, with its substitutes for viewers that lack it. All but the
   * last have the same widths, so the text keeps its size.
   */
  static final String FAMILIES =
      "'Liberation Sans', Arimo, Arial, Helvetica, 'Nimbus Sans', sans-serif";

  private static final String RESOURCE = "/io/quorate/charts/font/LiberationSans-Regular.ttf";
  private static final String CONFIGURATION_PROPERTY = "sun.awt.fontconfig";
  private static final String HEADLESS_PROPERTY = "java.awt.headless";

  private static final Path FILE = extract();
  private static final Font FONT = load();

  private BundledFont() {}

  /** The font in the given size, in the picture's units. */
  static Font size(float units) {
    return FONT.deriveFont(units);
  }

  /** The width of the text in the given size, both in the picture's units. */
  static double width(String text, float units) {
    return size(units).getStringBounds(text, new FontRenderContext(null, true, true)).getWidth();
  }

  private static Path extract() {
    try {
      Path directory = Files.createTempDirectory("quorate-font-");
      Path font = directory.resolve("LiberationSans-Regular.ttf");
      Path configuration = directory.resolve("fontconfig.properties");
      // Deleted in the opposite order: the directory last, when it is empty.
      directory.toFile().deleteOnExit();
      font.toFile().deleteOnExit();
      configuration.toFile().deleteOnExit();
      try (InputStream resource = BundledFont.class.getResourceAsStream(RESOURCE)) {
        if (resource == null) {
          throw new IllegalStateException(RESOURCE + " is missing from the jar");
        }
        Files.copy(resource, font);
      }
      Files.writeString(configuration, configurationOf(font), StandardCharsets.ISO_8859_1);
      configure(configuration);
      return font;
    } catch (IOException e) {
      throw new UncheckedIOException("the charts' font cannot be written to a file", e);
    }
  }

  /**
   * Sets the font configuration on Linux only: other systems always have fonts, and use another
   * format.
   */
  private static void configure(Path configuration) {
    System.getProperties().putIfAbsent(HEADLESS_PROPERTY, "true");
    boolean linux = System.getProperty("os.name", "").toLowerCase(Locale.ROOT).contains("linux");
    if (linux) {
      System.getProperties().putIfAbsent(CONFIGURATION_PROPERTY, configuration.toString());
    }
  }

  /** Source of the format: the font configuration files of the JDK's own documentation. */
  private static String configurationOf(Path font) {
    return String.format(
        Locale.ROOT,
        """
        version=1
        allfonts.all=-quorate-liberation-medium-r-normal--*-%%d-*-*-p-*-iso8859-1
        sequence.allfonts=all
        filename.-quorate-liberation-medium-r-normal--*-%%d-*-*-p-*-iso8859-1=%s
        """,
        font);
  }

  private static Font load() {
    try {
      return Font.createFont(Font.TRUETYPE_FONT, FILE.toFile());
    } catch (FontFormatException e) {
      throw new IllegalStateException(RESOURCE + " is not a font", e);
    } catch (IOException e) {
      throw new UncheckedIOException("the charts' font cannot be read", e);
    }
  }
}
