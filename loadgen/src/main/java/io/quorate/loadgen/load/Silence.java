package io.quorate.loadgen.load;

/**
 * How long requests have been sent without any success. The time starts again with every success,
 * and while no request is in flight and none has failed.
 */
final class Silence {
  private final PassRecording recording;
  private long sinceNanos;
  private long succeeded;
  private long failed;

  Silence(PassRecording recording, long nowNanos) {
    this.recording = recording;
    sinceNanos = nowNanos;
  }

  /** Polls the recording and returns the length of the current stall, nanoseconds. */
  long lasted(long nowNanos) {
    boolean waiting = recording.underWay() > 0;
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
