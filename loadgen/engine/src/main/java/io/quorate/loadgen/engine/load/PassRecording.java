package io.quorate.loadgen.engine.load;

import java.util.ArrayList;
import java.util.List;

/**
 * What one run of a load recorded.
 *
 * @param late how much later than intended the generator itself sent; only in an open loop
 */
public record PassRecording(Recording writes, Recording reads, Recording late) {
  public PassRecording() {
    this(new Recording(), new Recording(), new Recording());
  }

  /** Requests that succeeded. */
  public long count() {
    return writes.count() + reads.count();
  }

  /** Requests in flight. */
  long inFlight() {
    return writes.inFlight() + reads.inFlight();
  }

  public long failed() {
    return writes.failed() + reads.failed();
  }

  /** How often requests failed, by kind, as text; empty if none did. */
  public List<String> failures() {
    List<String> failures = new ArrayList<>();
    if (writes.failed() > 0) {
      failures.add("writes " + writes.failuresByKind());
    }
    if (reads.failed() > 0) {
      failures.add("reads " + reads.failuresByKind());
    }
    return failures;
  }
}
