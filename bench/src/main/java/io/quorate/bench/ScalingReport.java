package io.quorate.bench;

import io.quorate.bench.tools.WrkReport;
import io.quorate.charts.json.Json;
import io.quorate.charts.plot.GrowthPicture;
import io.quorate.command.CommandException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The curves as tables, as JSON and as pictures. */
final class ScalingReport {
  private static final String SCHEMA = "quorate-scaling-1";
  private static final String NONE = "-";

  private ScalingReport() {}

  static String markdown(List<ScalingCurve> curves) {
    StringBuilder text = new StringBuilder();
    for (ScalingCurve curve : curves) {
      text.append("| ").append(curve.quantity());
      text.append(" | GET/s | GET p99 ms | PUT/s | PUT p99 ms |\n|---|---|---|---|---|\n");
      for (ScalingCurve.Point point : curve.points()) {
        text.append(String.format(Locale.ROOT, "| %,d | ", point.at()));
        text.append(cells(point.get())).append(" | ").append(cells(point.put())).append(" |\n");
      }
      text.append("\n").append(curve.fixed()).append(".\n");
      curve.problems().forEach(problem -> text.append(problem).append("\n"));
      text.append("\n");
    }
    return text.toString();
  }

  private static String cells(@Nullable WrkReport report) {
    return report == null
        ? NONE + " | " + NONE
        : String.format(Locale.ROOT, "%,.0f | %.2f", report.perSecond(), report.p99Millis());
  }

  static String json(List<ScalingCurve> curves) {
    record Report(String schema, List<ScalingCurve> curves) {}
    return Json.pretty(new Report(SCHEMA, curves));
  }

  /** Draws a picture for each curve, as SVG and PNG. */
  static void draw(List<ScalingCurve> curves, Path directory) throws CommandException {
    try {
      for (ScalingCurve curve : curves) {
        GrowthPicture.write(
            directory,
            "scaling-" + curve.name(),
            curve.quantity(),
            curve.fixed() + "; wrk, one turn a point",
            List.of(
                line("GET", curve, ScalingCurve.Point::get),
                line("PUT", curve, ScalingCurve.Point::put)));
      }
    } catch (IOException failed) {
      throw CommandException.failed("cannot write into " + directory + ": " + failed);
    }
  }

  private static GrowthPicture.Line line(
      String label,
      ScalingCurve curve,
      Function<ScalingCurve.Point, @Nullable WrkReport> operation) {
    List<GrowthPicture.Point> points =
        curve.points().stream().map(point -> point(point.at(), operation.apply(point))).toList();
    return new GrowthPicture.Line(label, points);
  }

  private static GrowthPicture.Point point(long at, @Nullable WrkReport report) {
    return report == null
        ? new GrowthPicture.Point(at, Double.NaN, Double.NaN)
        : new GrowthPicture.Point(at, report.perSecond(), report.p99Millis());
  }
}
