package io.quorate.http.exchange;

import io.quorate.activity.ActivitySampler;
import io.quorate.core.data.Membership;
import io.quorate.memory.MemoryAccount;
import io.quorate.metrics.DurationCounts;
import io.quorate.metrics.Durations;
import java.util.EnumMap;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.concurrent.atomic.LongAdder;

/** The counters of an HTTP server, shared by both roles. Thread-safe unless noted otherwise. */
public final class HttpCounts {

  /** Fully populated at construction, so that counting never modifies the maps. */
  private final Map<RequestKind, Map<RequestOutcome, LongAdder>> responses =
      new EnumMap<>(RequestKind.class);

  /**
   * Write latencies, indexed by quorum; null for unused quorums. Written by the leader's event
   * loop.
   */
  private final AtomicReferenceArray<Durations> writes =
      new AtomicReferenceArray<>(Membership.MAX_FOLLOWERS + 1);

  /** Open connections, including those being rejected. */
  public final AtomicInteger connections = new AtomicInteger();

  /** Connections rejected by the connection limit. */
  public final LongAdder refusedConnections = new LongAdder();

  /** Bytes of large appends and chunks, counted as they arrive. */
  public final LongAdder transferBytes = new LongAdder();

  /** Completed TLS handshakes, including failed ones. */
  public final LongAdder handshakes = new LongAdder();

  public final LongAdder failedHandshakes = new LongAdder();

  /** The latest moment that a continuous backup has reported, in Unix time; 0 if none has. */
  public final AtomicLong backupMillis = new AtomicLong();

  /** Who sends which requests. */
  public final ActivitySampler activity;

  /** Creates counters whose samples share their memory with nothing else. */
  public HttpCounts() {
    this(MemoryAccount.withLimit(ActivitySampler.MAX_BYTES));
  }

  public HttpCounts(MemoryAccount samples) {
    this.activity = new ActivitySampler(samples);
    for (RequestKind kind : RequestKind.values()) {
      Map<RequestOutcome, LongAdder> byOutcome = new EnumMap<>(RequestOutcome.class);
      for (RequestOutcome outcome : RequestOutcome.values()) {
        byOutcome.put(outcome, new LongAdder());
      }
      responses.put(kind, byOutcome);
    }
  }

  /** Counts one response, as that many reads or writes. */
  public void countResponse(RequestKind kind, RequestOutcome outcome, int count) {
    counter(kind, outcome).add(count);
  }

  public long responses(RequestKind kind, RequestOutcome outcome) {
    return counter(kind, outcome).sum();
  }

  private LongAdder counter(RequestKind kind, RequestOutcome outcome) {
    return Objects.requireNonNull(Objects.requireNonNull(responses.get(kind)).get(outcome));
  }

  /**
   * Records the latency of a write that was assigned a version. Call on the leader's event loop.
   */
  public void recordWrite(int required, long nanos) {
    Durations durations = writes.getPlain(required);
    if (durations == null) {
      durations = new Durations();
      writes.set(required, durations);
    }
    durations.add(nanos);
  }

  /** Returns the write latencies by requested quorum. */
  public Map<Integer, DurationCounts> writes() {
    Map<Integer, DurationCounts> byQuorum = new TreeMap<>();
    for (int required = 0; required < writes.length(); required++) {
      Durations durations = writes.get(required);
      if (durations != null) {
        byQuorum.put(required, durations.counts());
      }
    }
    return byQuorum;
  }
}
