package io.quorate.loadgen.grader.external;

import java.time.Duration;

/** A moment on the monotonic clock. */
record Deadline(long nanos) {
  static Deadline after(Duration time) {
    return new Deadline(System.nanoTime() + time.toNanos());
  }

  Duration remaining() {
    return Duration.ofNanos(nanos - System.nanoTime());
  }

  boolean hasPassed() {
    return remaining().isNegative();
  }
}
