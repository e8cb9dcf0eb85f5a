package io.quorate.charts.draw;

import io.quorate.command.SavedFile;
import java.awt.Font;
import java.awt.Paint;
import java.awt.Rectangle;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.jfree.chart.JFreeChart;
import org.jfree.chart.LegendItemCollection;
import org.jfree.chart.plot.Plot;
import org.jfree.chart.text.TextUtils;
import org.jfree.chart.title.LegendTitle;
import org.jfree.chart.title.TextTitle;
import org.jfree.chart.ui.HorizontalAlignment;
import org.jfree.chart.ui.RectangleEdge;
import org.jfree.chart.ui.RectangleInsets;

/**
 * A chart with its title and caption.
 *
 * @param name base name of the chart's files, without the extension
 * @param title a short title
 * @param subtitle load and mode
 * @param caption what the chart shows, then each warning
 * @param height of the chart without its caption
 */
public record Picture(
    String name,
    String title,
    String subtitle,
    List<String> caption,
    Plot plot,
    LegendItemCollection legend,
    int height) {
  private static final int MARGIN = 14;
  private static final int CAPTION_LINE = 17;

  /**
   * Leaves space for a wider substitute font, in case the viewer does not fit the text to its
   * width.
   */
  private static final int CAPTION_WIDTH = Style.WIDTH - 110;

  /** Writes {@code name.svg} and {@code name.png}, each completely or not at all. */
  public void write(Path directory) throws IOException {
    SavedFile.write(directory.resolve(name + ".svg"), svg());
    SavedFile.write(directory.resolve(name + ".png"), png());
  }

  /** The SVG with its caption, and with light and dark colours. */
  public byte[] svg() {
    List<String> lines = captionLines();
    return SvgPicture.draw(
        chart(lines), height(lines), name, described(), String.join(" ", caption), true);
  }

  /** The SVG without a caption or colour schemes, because the page has both. */
  public byte[] svgForPage() {
    return SvgPicture.draw(
        chart(List.of()), height, name, described(), String.join(" ", caption), false);
  }

  private String described() {
    return title + " (" + subtitle + ")";
  }

  /** The PNG with its caption, at twice the size, in light colours. */
  public byte[] png() throws IOException {
    List<String> lines = captionLines();
    TextUtils.setUseDrawRotatedStringWorkaround(false);
    Rectangle area = new Rectangle(Style.WIDTH, height(lines));
    return Png.of(area.width, area.height, graphics -> chart(lines).draw(graphics, area));
  }

  private int height(List<String> lines) {
    return height + CAPTION_LINE * lines.size() + (lines.isEmpty() ? 0 : MARGIN);
  }

  private JFreeChart chart(List<String> captionLines) {
    JFreeChart chart = new JFreeChart(title, Style.TITLE_FONT, plot, false);
    chart.setBackgroundPaint(Style.PAPER);
    chart.setPadding(new RectangleInsets(MARGIN, MARGIN, MARGIN, MARGIN + 4));
    chart.getTitle().setPaint(Style.INK);
    chart.addSubtitle(text(subtitle, Style.SUBTITLE_FONT, Style.INK));
    if (legend.getItemCount() > 0) {
      chart.addSubtitle(legendTitle());
    }
    for (int at = captionLines.size() - 1; at >= 0; at--) {
      TextTitle line = text(captionLines.get(at), Style.CAPTION_FONT, Style.INK);
      line.setPosition(RectangleEdge.BOTTOM);
      line.setHorizontalAlignment(HorizontalAlignment.LEFT);
      line.setPadding(at == 0 ? 8 : 1, 6, 0, 0);
      chart.addSubtitle(line);
    }
    return chart;
  }

  private LegendTitle legendTitle() {
    LegendTitle title = new LegendTitle(() -> legend);
    title.setItemFont(Style.LABEL_FONT);
    title.setItemPaint(Style.INK);
    title.setPosition(RectangleEdge.TOP);
    title.setItemLabelPadding(new RectangleInsets(2, 4, 2, 14));
    title.setPadding(4, 0, 6, 0);
    return title;
  }

  private static TextTitle text(String text, Font font, Paint paint) {
    TextTitle title = new TextTitle(text, font);
    title.setPaint(paint);
    return title;
  }

  /** The caption cut between words into lines that fit the picture. */
  private List<String> captionLines() {
    return Lines.wrap(
        caption, line -> BundledFont.width(line, Style.CAPTION_SIZE) <= CAPTION_WIDTH);
  }
}
