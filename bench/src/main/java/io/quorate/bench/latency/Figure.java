package io.quorate.bench.latency;

import io.quorate.loadgen.engine.load.PassRecording;
import io.quorate.loadgen.engine.load.Recording;
import java.util.List;

/** The percentiles that a turn reports. */
enum Figure {
  READ_P50("read p50", 50),
  READ_P99("read p99", 99),
  READ_P999("read p99.9", 99.9),
  WRITE_P50("write p50", 50),
  WRITE_P99("write p99", 99),
  WRITE_P999("write p99.9", 99.9),
  /** How long after its intended time the client sent a request that had a free connection. */
  LATE_P50("sent late p50", 50),
  LATE_P99("sent late p99", 99),
  LATE_P999("sent late p99.9", 99.9);

  static final List<Figure> LATENCIES =
      List.of(READ_P50, READ_P99, READ_P999, WRITE_P50, WRITE_P99, WRITE_P999);
  static final List<Figure> LATENESS = List.of(LATE_P50, LATE_P99, LATE_P999);

  private final String title;
  private final double percentile;

  Figure(String title, double percentile) {
    this.title = title;
    this.percentile = percentile;
  }

  String title() {
    return title;
  }

  double millis(PassRecording pass) {
    Recording recording =
        switch (this) {
          case READ_P50, READ_P99, READ_P999 -> pass.reads();
          case WRITE_P50, WRITE_P99, WRITE_P999 -> pass.writes();
          case LATE_P50, LATE_P99, LATE_P999 -> pass.late();
        };
    return recording.histogram().getValueAtPercentile(percentile) / 1e6;
  }
}
