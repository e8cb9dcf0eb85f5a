package io.quorate.loadgen.engine.sweep.progress;

import io.quorate.loadgen.engine.load.PassRecording;
import io.quorate.loadgen.engine.load.Recording;
import io.quorate.loadgen.engine.sweep.statistics.Figures;
import java.util.Locale;
import org.HdrHistogram.Histogram;

/** Formats the progress line and the result line of a run. */
public final class RunLine {
  private static final String UNKNOWN = "-";

  private RunLine() {}

  public static String ofUnmeasured(String label, PassRecording recording, double seconds) {
    return of(label, "", recording, seconds);
  }

  public static String of(String label, String done, PassRecording recording, double seconds) {
    return String.format(
        Locale.ROOT, "%-22s %s%s", label, done, rateAndLatency(recording, seconds));
  }

  private static String rateAndLatency(PassRecording recording, double seconds) {
    Recording shown = recording.writes().count() > 0 ? recording.writes() : recording.reads();
    Histogram latencies = shown.histogram();
    return String.format(
        Locale.ROOT,
        "%,.0f/s  p50 %s ms  p99 %s ms%s",
        seconds > 0 ? recording.count() / seconds : 0,
        milliseconds(latencies, 50),
        milliseconds(latencies, 99),
        recording.failed() == 0
            ? ""
            : String.format(Locale.ROOT, "  %,d failed", recording.failed()));
  }

  private static String milliseconds(Histogram nanos, double percentile) {
    return nanos.getTotalCount() == 0 ? UNKNOWN : Figures.format(nanos, percentile);
  }
}
