package io.quorate.replication;

import io.quorate.core.data.Revision;
import io.quorate.core.leader.Leader;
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
 * Notes of some writes when each follower had them, while somebody asks for that. Owned by the
 * leader's loop.
 */
final class WriteSamples {

  /** Between two sampled writes. */
  private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(5);

  /** How long sampling goes on after somebody has asked. */
  private static final long INTEREST_NANOS = TimeUnit.SECONDS.toNanos(5);

  /** Without an answer for this long, the follower is taken not to have it. */
  private static final long PATIENCE_NANOS = TimeUnit.SECONDS.toNanos(3);

  private static final int MOST_KEPT = 1_000;

  @SuppressWarnings("ArrayRecordComponent") // never compared
  private record Open(Revision token, int required, long sinceNanos, long[] ackNanos) {}

  private final Leader leader;
  private final int followers;
  private final List<Open> open = new ArrayList<>();
  private final ArrayDeque<SampledWrite> done = new ArrayDeque<>();

  /** How many have been noted; the last of them is the last of {@link #done}. */
  private long through;

  private long lastNanos;
  private boolean on;
  private long askedNanos;

  WriteSamples(Leader leader, int followers) {
    this.leader = leader;
    this.followers = followers;
  }

  /** Whether the next write is to be noted. */
  boolean wants(long nowNanos) {
    return on && nowNanos - lastNanos >= PAUSE_NANOS;
  }

  /** The newest write got its version just now. */
  void appended(Revision token, int required, long nowNanos) {
    long[] ackNanos = new long[followers];
    Arrays.fill(ackNanos, SampledWrite.NOT_YET);
    open.add(new Open(token, required, nowNanos, ackNanos));
    lastNanos = nowNanos;
  }

  /** The follower has answered. */
  void answered(int follower, long nowNanos) {
    for (Open write : open) {
      if (write.ackNanos[follower] == SampledWrite.NOT_YET
          && leader.followers().hasAcknowledged(follower, write.token.version())) {
        write.ackNanos[follower] = nowNanos - write.sinceNanos;
      }
    }
  }

  /** Call it every few to tens of milliseconds. */
  void tick(long nowNanos) {
    if (!on) {
      return;
    }
    for (Iterator<Open> writes = open.iterator(); writes.hasNext(); ) {
      Open write = writes.next();
      if (isDone(write, nowNanos)) {
        writes.remove();
        List<Long> ackNanos = LongStream.of(write.ackNanos).boxed().toList();
        done.add(new SampledWrite(write.token, write.required, ackNanos));
        through++;
      }
    }
    while (done.size() > MOST_KEPT) {
      done.remove();
    }
    if (nowNanos - askedNanos > INTEREST_NANOS) {
      on = false;
      open.clear();
      done.clear();
    }
  }

  /** Whether all followers have it that may still get it. */
  private boolean isDone(Open write, long nowNanos) {
    if (nowNanos - write.sinceNanos > PATIENCE_NANOS) {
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

  /** The writes noted after the first {@code after}; none if that is negative. */
  Samples since(long after, long nowNanos) {
    on = true;
    askedNanos = nowNanos;
    long missed = after < 0 ? done.size() : done.size() - (through - after);
    return new Samples(through, done.stream().skip(Math.max(0, missed)).toList());
  }
}
