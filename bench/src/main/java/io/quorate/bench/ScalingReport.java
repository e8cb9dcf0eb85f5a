package io.quorate.bench;

import io.quorate.bench.results.TableText;
import io.quorate.bench.tools.WrkReport;
import io.quorate.charts.Numbers;
import io.quorate.charts.json.Json;
import io.quorate.command.CommandException;
import io.quorate.command.table.Table;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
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
      text.append(
          TableText.markdown(
              new Table<>(curve.points())
                  .column(curve.quantity(), point -> Numbers.grouped((double) point.at()))
                  .column("GET/s", point -> rate(point.get()))
                  .column("GET p99 ms", point -> p99(point.get()))
                  .column("PUT/s", point -> rate(point.put()))
                  .column("PUT p99 ms", point -> p99(point.put()))));
      text.append("\n").append(curve.fixed()).append(".\n");
      curve.problems().forEach(problem -> text.append(problem).append("\n"));
      text.append("\n");
    }
    return text.toString();
  }

  private static String rate(@Nullable WrkReport report) {
    return report == null ? NONE : Numbers.grouped(report.perSecond());
  }

  private static String p99(@Nullable WrkReport report) {
    return report == null ? NONE : Numbers.fixed(report.p99Millis(), 2);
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
