package io.quorate.bench;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.bench.tools.WrkReport;
import io.quorate.command.CommandException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An incomplete measurement gives no figure. */
final class IncompleteMeasurementTest {
  private static final WrkReport REPORT = new WrkReport(100, 200, 300);

  @Test
  void failedCurveKeepsItsPointsAndReportsWhereItFailed() {
    List<ScalingCurve.Point> points =
        Scaling.points(
            "keys",
            new long[] {10, 100, 1_000},
            measured -> {
              measured.add(new ScalingCurve.Point(10, REPORT, REPORT, null));
              throw CommandException.failed("it broke");
            });
    assertThat(points)
        .containsExactly(
            new ScalingCurve.Point(10, REPORT, REPORT, null),
            new ScalingCurve.Point(100, null, null, "keys 100: it broke"));
    assertThat(new ScalingCurve("keys", "keys", "", points).isBroken()).isTrue();
  }

  @Test
  void curveWithoutFiguresIsStillReported(@TempDir Path directory) throws Exception {
    ScalingCurve.Point broken = new ScalingCurve.Point(10, null, null, "keys 10: it broke");
    List<ScalingCurve> curves = List.of(new ScalingCurve("keys", "keys", "", List.of(broken)));
    ScalingReport.draw(curves, directory);
    assertThat(directory.resolve("scaling-keys.svg")).isNotEmptyFile();
    assertThat(ScalingReport.markdown(curves)).contains("| 10 | - | - | - | - |", "it broke");
    assertThat(ScalingReport.json(curves)).contains("it broke");
  }
}
