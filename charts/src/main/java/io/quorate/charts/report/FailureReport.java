package io.quorate.charts.report;

import io.quorate.charts.AtomicFile;
import java.io.IOException;
import java.nio.file.Path;

/** The report on a store that got no verdicts. */
public final class FailureReport {
  /** The file with the reason, whose first line goes into the class table. */
  public static final String REASON = "failure.txt";

  private FailureReport() {}

  /** Writes {@link #REASON} and {@link Report#PAGE}. The log may be empty. */
  public static void write(Path directory, String store, String reason, String log)
      throws IOException {
    String title = store + ": no verdicts";
    Html html = ReportPage.begin(title, "").element("h1", title);
    reason.lines().forEach(line -> html.element("p", line));
    if (!log.isBlank()) {
      html.element("h2", "The end of the log").element("pre", log, "class", "log");
    }
    AtomicFile.write(directory.resolve(Report.PAGE), html.close("body").close("html").toString());
    AtomicFile.write(directory.resolve(REASON), reason + "\n");
  }
}
