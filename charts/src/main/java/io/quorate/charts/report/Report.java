package io.quorate.charts.report;

import io.quorate.charts.Sweep;
import io.quorate.charts.draw.Drawing;
import io.quorate.charts.draw.DrawingPng;
import io.quorate.charts.draw.DrawingSvg;
import io.quorate.charts.draw.Picture;
import io.quorate.charts.file.SweepFile;
import io.quorate.charts.plot.Pictures;
import io.quorate.command.SavedFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** The files that people and other tools read about one sweep. */
public final class Report {
  /** The page that shows everything, in the directory of a run. */
  public static final String PAGE = "report.html";

  /** One line for each result, in the directory of a run. */
  public static final String SUMMARY = "summary.csv";

  /** The same for the zone results, if there are any. */
  private static final String ZONE_SUMMARY = "summary-zones.csv";

  /** The {@link CostPicture}, in the directory of a run. */
  public static final String COST = "cost.svg";

  /** The same picture, for documents that take no SVG. */
  public static final String COST_PNG = "cost.png";

  private Report() {}

  /**
   * Writes {@code SweepFile#NAME}, {@link #SUMMARY}, {@link #PAGE} and each chart as SVG and PNG
   * into the directory, which is created if it is missing. Each file is written completely or not
   * at all, the results first. A sweep that was stopped is also written, and marked as partial
   * everywhere. Charts without any measurement are left out.
   *
   * @throws IOException when the directory cannot be written; or, after all other files, when Java
   *     cannot draw
   */
  public static void write(Sweep sweep, Path directory) throws IOException {
    SweepFile.write(sweep, directory.resolve(SweepFile.NAME));
    SavedFile.write(directory.resolve(SUMMARY), SummaryCsv.of(sweep));
    if (!sweep.zoneResults().isEmpty()) {
      SavedFile.write(directory.resolve(ZONE_SUMMARY), SummaryCsv.of(sweep.acrossZones()));
    }

    Drawing cost = Pictures.lightestWrites(sweep).isEmpty() ? null : new CostPicture(sweep).whole();
    if (cost != null) {
      SavedFile.write(directory.resolve(COST), DrawingSvg.standalone(cost, CostPicture.TITLE));
    }
    List<Picture> pictures;
    try {
      pictures = Pictures.of(sweep);
    } catch (UnsatisfiedLinkError missing) {
      SavedFile.write(directory.resolve(PAGE), ReportPage.of(sweep, List.of()));
      throw new IOException(
          PAGE
              + " and the figures are saved, but no PNG, because Java lacks a library; install FreeType and HarfBuzz, or a Java that is not headless: "
              + missing.getMessage(),
          missing);
    }
    SavedFile.write(directory.resolve(PAGE), ReportPage.of(sweep, pictures));
    if (cost != null) {
      SavedFile.write(directory.resolve(COST_PNG), DrawingPng.of(cost));
    }
    for (Picture picture : pictures) {
      picture.write(directory);
    }
  }
}
