package io.quorate.loadgen.engine.load;

import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;
import org.HdrHistogram.Histogram;
import org.HdrHistogram.SingleWriterRecorder;

/**
 * Latencies and failures of the requests of one operation in one pass. Written by the event loop
 * alone; read by one other thread, at any time. Its size does not depend on how much is recorded.
 */
public final class Recording {
  /** Digits of a latency that are kept. */
  public static final int SIGNIFICANT_DIGITS = 3;

  private static final long MAX_NANOS = TimeUnit.HOURS.toNanos(1);

  private final SingleWriterRecorder recorder = new SingleWriterRecorder(SIGNIFICANT_DIGITS);

  /** Everything that the reader has taken from the recorder so far. Only the reader uses it. */
  private final Histogram total = new Histogram(SIGNIFICANT_DIGITS);

  /** Returned to the recorder at the next read. Only the reader uses it. */
  private Histogram interval = recorder.getIntervalHistogram();

  private final AtomicLong sent = new AtomicLong();
  private final AtomicLong succeeded = new AtomicLong();
  private final ConcurrentHashMap<String, LongAdder> failures = new ConcurrentHashMap<>();

  /** Records that a request was sent. */
  void sent() {
    sent.lazySet(sent.getPlain() + 1);
  }

  /** Requests that were sent and have not completed. */
  long inFlight() {
    long ended = ended();
    return sent.get() - ended;
  }

  /** A request succeeded after this time. */
  void succeeded(long latencyNanos) {
    recorder.recordValue(Math.max(0, Math.min(latencyNanos, MAX_NANOS)));
    succeeded.lazySet(succeeded.getPlain() + 1);
  }

  /** A request failed. Its latency is not recorded: a quick rejection would look fast. */
  void failed(String kind) {
    failures.computeIfAbsent(kind, first -> new LongAdder()).increment();
  }

  /** A request was due, and the run ended before it could be sent. */
  void dropped() {
    sent();
    failed("due but never sent");
  }

  public long count() {
    return succeeded.get();
  }

  public long failed() {
    return failures.values().stream().mapToLong(LongAdder::sum).sum();
  }

  public long ended() {
    return count() + failed();
  }

  /** How many requests failed in each way: by status, or without a response. */
  NavigableMap<String, Long> failuresByKind() {
    NavigableMap<String, Long> counts = new TreeMap<>();
    failures.forEach((kind, count) -> counts.put(kind, count.sum()));
    return counts;
  }

  /** Latencies so far, nanoseconds. The next call adds to the same histogram. */
  public Histogram histogram() {
    interval = recorder.getIntervalHistogram(interval);
    total.add(interval);
    return total;
  }
}
