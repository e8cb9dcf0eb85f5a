package io.quorate.charts.report;

import io.quorate.command.SavedFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Predicate;

/** The report on a store that got no verdicts. */
public final class FailureReport {
  /** The file with the reason, whose first line goes into the class table. */
  public static final String REASON = "failure.txt";

  private FailureReport() {}

  /**
   * What a report shows besides the reason. Each part may be empty.
   *
   * @param setup what was found or guessed
   * @param errors a few lines of the log
   */
  public record Context(List<String> setup, List<String> errors, String log) {
    public static final Context NONE = new Context(List.of(), List.of(), "");
  }

  /**
   * Writes {@link #REASON} and {@link Report#PAGE}. The page collapses the reason's indented lines.
   */
  public static void write(Path directory, String store, String reason, Context context)
      throws IOException {
    String title = store + ": no verdicts";
    Html html = ReportPage.begin(title, "").element("h1", title);
    Predicate<String> isDetail = line -> line.startsWith("  ");
    reason.lines().filter(isDetail.negate()).forEach(line -> html.element("p", line));
    collapsed(html, "Details", String.join("\n", reason.lines().filter(isDetail).toList()));
    if (!context.errors().isEmpty()) {
      html.element("h2", "The last errors in the log")
          .element("pre", String.join("\n", context.errors()), "class", "log");
    }
    collapsed(html, "The end of the log", context.log());
    VerdictSection.setup(html, context.setup());
    SavedFile.write(directory.resolve(Report.PAGE), html.close("body").close("html").toString());
    SavedFile.write(directory.resolve(REASON), reason + "\n");
  }

  private static void collapsed(Html html, String title, String text) {
    if (!text.isBlank()) {
      html.open("details")
          .element("summary", title)
          .element("pre", text, "class", "log")
          .close("details");
    }
  }
}
