package io.quorate.replication;

import io.quorate.core.data.Revision;
import io.quorate.core.handle.LeaderHandle;
import io.quorate.replication.api.LeaderReplica.SampledWrite;
import io.quorate.replication.api.LeaderReplica.Samples;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;

/**
 * Samples writes and records when each follower acknowledged them, as long as a client keeps
 * requesting samples. Owned by the leader's loop.
 */
final class WriteSamples {

  /** Minimum time between two sampled writes. */
  private static final long INTERVAL_NANOS = TimeUnit.MILLISECONDS.toNanos(5);

  /** How long sampling continues after the last request for samples. */
  private static final long IDLE_TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(5);

  /** A follower that has not acknowledged a write within this time is reported as not having it. */
  private static final long ACK_TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(3);

  private static final int MAX_SAMPLES = 1_000;

  @SuppressWarnings("ArrayRecordComponent") // never compared
  private record PendingSample(
      Revision revision, int required, int zones, long sinceNanos, long[] ackNanos) {}

  private final LeaderHandle leader;
  private final int followers;
  private final List<PendingSample> pending = new ArrayList<>();
  private final ArrayDeque<SampledWrite> done = new ArrayDeque<>();

  /** How many samples were completed. The newest is the last of {@link #done}. */
  private long through;

  private long lastNanos;
  private boolean enabled;
  private long lastRequestNanos;

  WriteSamples(LeaderHandle leader, int followers) {
    this.leader = leader;
    this.followers = followers;
  }

  /** Whether the next write should be sampled. */
  boolean shouldSample(long nowNanos) {
    return enabled && nowNanos - lastNanos >= INTERVAL_NANOS;
  }

  /** Starts the sample of a write that was just assigned its version. */
  void onAppended(Revision revision, int required, int zones, long nowNanos) {
    long[] ackNanos = new long[followers];
    Arrays.fill(ackNanos, SampledWrite.NOT_YET);
    pending.add(new PendingSample(revision, required, zones, nowNanos, ackNanos));
    lastNanos = nowNanos;
  }

  /** Records the acknowledgements in a follower's latest response. */
  void onResponse(int follower, long nowNanos) {
    for (PendingSample write : pending) {
      if (write.ackNanos[follower] == SampledWrite.NOT_YET
          && leader.followers().hasAcknowledged(follower, write.revision.version())) {
        write.ackNanos[follower] = nowNanos - write.sinceNanos;
      }
    }
  }

  /** Call this every few to tens of milliseconds. */
  void tick(long nowNanos) {
    if (!enabled) {
      return;
    }
    for (Iterator<PendingSample> writes = pending.iterator(); writes.hasNext(); ) {
      PendingSample write = writes.next();
      if (isDone(write, nowNanos)) {
        writes.remove();
        List<Long> ackNanos = LongStream.of(write.ackNanos).boxed().toList();
        done.add(new SampledWrite(write.revision, write.required, write.zones, ackNanos));
        through++;
      }
    }
    while (done.size() > MAX_SAMPLES) {
      done.remove();
    }
    if (nowNanos - lastRequestNanos > IDLE_TIMEOUT_NANOS) {
      enabled = false;
      pending.clear();
      done.clear();
    }
  }

  /** Whether every connected follower has acknowledged the write, or the sample has timed out. */
  private boolean isDone(PendingSample write, long nowNanos) {
    if (nowNanos - write.sinceNanos > ACK_TIMEOUT_NANOS) {
      return true;
    }
    for (int follower = 0; follower < followers; follower++) {
      if (write.ackNanos[follower] == SampledWrite.NOT_YET
          && leader.followers().isConnected(follower, nowNanos)) {
        return false;
      }
    }
    return true;
  }

  /** The writes sampled after the first {@code after}; none if that is negative. */
  Samples since(long after, long nowNanos) {
    enabled = true;
    lastRequestNanos = nowNanos;
    long missed = after < 0 ? done.size() : done.size() - (through - after);
    return new Samples(through, done.stream().skip(Math.max(0, missed)).toList());
  }
}
