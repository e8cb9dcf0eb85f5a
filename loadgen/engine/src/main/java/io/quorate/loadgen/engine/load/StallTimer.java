package io.quorate.loadgen.engine.load;

/**
 * How long requests have been sent without any success. The time starts again with every success,
 * and while no request is in flight and none has failed.
 */
public final class StallTimer {
  private final PassRecording recording;
  private long sinceNanos;
  private long succeeded;
  private long failed;

  public StallTimer(PassRecording recording, long nowNanos) {
    this.recording = recording;
    sinceNanos = nowNanos;
  }

  /** Polls the recording and returns the length of the current stall, nanoseconds. */
  public long stalledNanos(long nowNanos) {
    boolean waiting = recording.inFlight() > 0;
    long succeededNow = recording.count();
    long failedNow = recording.failed();
    if (succeededNow > succeeded || (!waiting && failedNow == failed)) {
      succeeded = succeededNow;
      failed = failedNow;
      sinceNanos = nowNanos;
    }
    return nowNanos - sinceNanos;
  }
}
