package io.quorate.cli.inspect;

import io.quorate.client.http.JsonObject;
import io.quorate.client.http.MalformedReportException;
import io.quorate.command.ControlCharacters;
import io.quorate.command.Screen;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Redraws the report of {@code top} in place. No terminal mode stays changed between frames, so
 * Ctrl-C needs no cleanup, and leaves the last report to read.
 */
final class ActivityScreen {
  private static final String HOME = "\u001b[H";
  private static final String ERASE_BELOW = "\u001b[J";

  /** A line with double-width characters can be too long even after it was cut. */
  private static final String WRAP_OFF = "\u001b[?7l";

  private static final String WRAP_ON = "\u001b[?7h";
  private static final String ELLIPSIS = "...";
  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("HH:mm:ss 'UTC'", Locale.ROOT).withZone(ZoneOffset.UTC);

  private record Sample(JsonObject activity, Instant time) {}

  private final OutputStream out;
  private final Supplier<Screen> size;
  private final int limit;
  private @Nullable Sample latest;

  ActivityScreen(OutputStream out, Supplier<Screen> size, int limit) {
    this.out = out;
    this.size = size;
    this.limit = limit;
  }

  /** Scrolls earlier output out of the window, so that no frame overwrites it. */
  void open() throws IOException {
    write("\n".repeat(size.get().rows()));
    draw(List.of("Sampling requests. Ctrl-C quits."));
  }

  void show(JsonObject activity, Instant time) throws IOException {
    Sample previous = latest;
    latest = new Sample(activity, time);
    try {
      draw(List.of("Activity at " + TIME.format(time) + ". Ctrl-C quits."));
    } catch (MalformedReportException malformed) {
      latest = previous;
      showFailure(ReportClient.failure(malformed).line());
    }
  }

  /** Keeps the latest report, and marks it as old. */
  void showFailure(String reason) throws IOException {
    String state =
        latest == null ? "No report yet" : "OUT OF DATE since " + TIME.format(latest.time());
    draw(List.of(state + ". Retrying; Ctrl-C quits.", reason));
  }

  private void draw(List<String> heading) throws IOException {
    Screen screen = size.get();
    // The cursor rests in the last row.
    int rows = screen.rows() - 1;
    List<String> lines = new ArrayList<>(heading);
    if (latest != null) {
      var report = new ActivityReport(latest.activity());
      lines.addAll(report.omissions());
      lines.addAll(fit(report, rows - lines.size()));
    }
    write(
        lines.stream()
            .limit(rows)
            .map(
                line ->
                    Screen.ERASE_LINE
                        + cut(ControlCharacters.escape(line), screen.columns())
                        + "\n")
            .collect(Collectors.joining("", HOME + WRAP_OFF, ERASE_BELOW + WRAP_ON)));
  }

  /** Shortens all rankings alike, so that the last table stays in a small window. */
  private List<String> fit(ActivityReport report, int rows) {
    for (int each = Math.min(limit, rows); each > 1; each--) {
      List<String> lines = report.lines(each);
      if (lines.size() <= rows) {
        return lines;
      }
    }
    return report.lines(1);
  }

  private static String cut(String line, int columns) {
    if (line.codePointCount(0, line.length()) <= columns) {
      return line;
    }
    return line.substring(0, line.offsetByCodePoints(0, columns - ELLIPSIS.length())) + ELLIPSIS;
  }

  private void write(String text) throws IOException {
    out.write(text.getBytes(StandardCharsets.UTF_8));
    out.flush();
  }
}
