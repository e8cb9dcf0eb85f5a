package io.quorate.bench.queues;

/** Cells on distant links, from the lines that the drivers of both builds would print. */
final class Cells {
  private static final double EARLIEST_MILLIS = 200;

  private Cells() {}

  static Cell write(String own, String other) {
    return of("bulk, default", Call.BESIDE_LOAD.get(0), EARLIEST_MILLIS, own, other);
  }

  static Cell burst(String own, String other) {
    return burst(EARLIEST_MILLIS, own, other);
  }

  static Cell burst(double earliestMillis, String own, String other) {
    return of("idle", Call.BURST, earliestMillis, own, other);
  }

  private static Cell of(String load, Call call, double earliestMillis, String own, String other) {
    Cell.Subject subject = new Cell.Subject(Condition.DISTANT, load, call, "Java");
    return new Cell(subject, earliestMillis, Timings.parse(own), Timings.parse(other));
  }
}
