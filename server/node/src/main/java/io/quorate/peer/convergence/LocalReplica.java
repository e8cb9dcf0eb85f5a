package io.quorate.peer.convergence;

import io.netty.buffer.Unpooled;
import io.netty.channel.EventLoop;
import io.quorate.core.Node;
import io.quorate.core.compare.DifferingKeys;
import io.quorate.core.compare.FollowerScan;
import io.quorate.core.compare.Range;
import io.quorate.core.compare.RangeContents;
import io.quorate.core.compare.RangeRequest;
import io.quorate.core.compare.Standing;
import io.quorate.peer.format.ReplicationResponse;
import io.quorate.process.Background;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * A node's own part in comparisons, in every role: reads its ranges, and remembers the verdicts.
 * Owned by the core's loop.
 */
public final class LocalReplica {

  /** A node that returns may have loaded wrong data, so the next comparison comes early. */
  private static final long FIRST_WAIT_NANOS = TimeUnit.MINUTES.toNanos(1);

  private final EventLoop loop;
  private final Node core;
  private final Runnable afterVerdict;
  private final Background reader = new Background("comparison");

  /** 0 if there are no periodic comparisons. */
  private long intervalNanos;

  /** Kept across leaderships, so that frequent elections do not postpone comparisons. */
  private long dueNanos;

  private @Nullable Long agreedNanos;
  private volatile DifferingKeys divergence = DifferingKeys.NONE;

  /**
   * @param afterVerdict called when this node has been found to differ, or has been cleared
   */
  public LocalReplica(EventLoop loop, Node core, Runnable afterVerdict) {
    this.afterVerdict = afterVerdict;
    this.loop = loop;
    this.core = core;
  }

  /** Sets the pause between two periodic comparisons; zero for none. */
  public void compareEvery(Duration interval) {
    intervalNanos = interval.toNanos();
    dueNanos = System.nanoTime() + Math.min(intervalNanos, FIRST_WAIT_NANOS);
  }

  boolean isComparisonDue(long nowNanos) {
    return intervalNanos > 0 && nowNanos - dueNanos >= 0;
  }

  void hastenComparison(long nowNanos) {
    dueNanos = nowNanos + Math.min(dueNanos - nowNanos, FIRST_WAIT_NANOS);
  }

  void postponeComparison(long nowNanos) {
    dueNanos = nowNanos + intervalNanos;
  }

  /** Reads the store on another thread. */
  CompletionStage<RangeContents> read(Range range) {
    return reader.call(() -> RangeContents.read(core.store(), range));
  }

  /** Responds to the leader; with 409 if this node cannot be compared now. */
  public CompletionStage<ReplicationResponse> serve(RangeRequest request) {
    FollowerScan scan = new FollowerScan(core.state(), core.process(), request);
    ReplicationResponse refusal = new ReplicationResponse(409, Unpooled.EMPTY_BUFFER);
    if (!scan.isValid() || core.role().isLeader()) {
      return CompletableFuture.completedStage(refusal);
    }
    return read(request.range())
        .thenApply(scan::reply)
        .thenApplyAsync(
            reply ->
                scan.isValid()
                    ? new ReplicationResponse(200, ComparisonFormat.write(reply))
                    : refusal,
            loop);
  }

  /** Ignores the verdict of a former leader, and one about another process. */
  public void accept(Verdict verdict, long nowNanos) {
    if (!verdict.leadership().equals(core.state().votedFor())
        || !verdict.process().equals(core.process())) {
      return;
    }
    postponeComparison(nowNanos);
    if (verdict.allAgree()) {
      agreedNanos = nowNanos;
    }
    if (verdict.standing() != Standing.UNCHANGED) {
      divergence = verdict.standing() == Standing.DIVERGED ? verdict.keys() : DifferingKeys.NONE;
      core.setDiverged(!divergence.isEmpty(), nowNanos);
      afterVerdict.run();
    }
  }

  /** The keys in which this node differs from a majority. Any thread may call. */
  public DifferingKeys divergence() {
    return divergence;
  }

  /** How long ago a comparison has found all nodes equal; null if this process knows of none. */
  public @Nullable Long lastAgreementMillis(long nowNanos) {
    return agreedNanos == null
        ? null
        : (Long) TimeUnit.NANOSECONDS.toMillis(nowNanos - agreedNanos);
  }
}
