package io.quorate.core;

import io.quorate.core.data.Leadership;
import io.quorate.core.data.Mutation;
import io.quorate.core.data.ProcessIdentity;
import io.quorate.core.data.VersionRanges;
import io.quorate.core.follower.Follower;
import io.quorate.core.leader.Leader;
import io.quorate.core.leader.LeaderFactory;
import io.quorate.core.leader.LeaderObserver;
import io.quorate.core.message.Acknowledgement;
import io.quorate.core.message.Heartbeat;
import io.quorate.core.message.HeartbeatReply;
import io.quorate.core.message.Holdings;
import io.quorate.core.message.Outbox;
import io.quorate.core.message.Pull;
import io.quorate.core.message.Reply;
import io.quorate.core.message.Responder;
import io.quorate.core.message.SnapshotChunk;
import io.quorate.core.message.VoteRequest;
import io.quorate.core.response.PendingResponses;
import io.quorate.core.state.ClusterClock;
import io.quorate.core.state.LeaderLimits;
import io.quorate.core.state.NodeState;
import io.quorate.core.state.RequestNumbers;
import io.quorate.core.store.HeapRegions;
import io.quorate.core.store.Store;
import io.quorate.core.view.FollowerState;
import io.quorate.core.view.FollowerView;
import io.quorate.jmh.BenchmarkLimits;
import io.quorate.jmh.Expect;
import java.util.ArrayDeque;
import java.util.List;
import java.util.stream.IntStream;

/**
 * A real, elected leader whose followers are all streaming. The leader's appends go to the
 * benchmark, which replies for the followers. The backlog is full after some 8,000 writes of 64
 * bytes, and from then on of constant size.
 */
public final class LeaderFixture implements Outbox {

  /** Receives the leader's appends. */
  public interface AppendSink {

    /** See {@link Outbox#append}. */
    void append(int follower, ProcessIdentity process, List<Mutation> write);
  }

  private static final long HEARTBEAT_NANOS = 1_000;
  private static final long NEVER_LOST_NANOS = 1L << 60;

  /**
   * Enough ticks for the leader to request votes, start its epoch and get each follower streaming.
   */
  private static final int STARTUP_ROUNDS = 4;

  private final List<Follower> followers;
  private final AppendSink sink;
  private final Leader leader;
  private final ArrayDeque<Runnable> heartbeats = new ArrayDeque<>();
  private long nowNanos = System.nanoTime();

  public LeaderFixture(int followers, AppendSink sink) {
    this.followers =
        IntStream.range(0, followers)
            .mapToObj(
                i ->
                    new Follower(
                        new ProcessIdentity(i + 1, i + 1), new NodeState(1 << 20), 1, 0, 0, 0))
            .toList();
    this.sink = sink;
    List<String> names = IntStream.range(0, followers).mapToObj(i -> "f" + i).toList();
    LeaderLimits limits = BenchmarkLimits.limits(NEVER_LOST_NANOS, HEARTBEAT_NANOS);
    leader =
        new LeaderFactory(
                new NodeState(1 << 20),
                "",
                limits,
                new ClusterClock(now -> 0, new Store(HeapRegions.NONE), 0),
                new PendingResponses(limits),
                this,
                new RequestNumbers(),
                LeaderObserver.NONE)
            .inMemory(new ProcessIdentity(0, 1), names, 42, followers, 1, nowNanos);
    for (int round = 0; round < STARTUP_ROUNDS; round++) {
      nowNanos += HEARTBEAT_NANOS;
      leader.tick(nowNanos);
      for (Runnable heartbeat = heartbeats.poll();
          heartbeat != null;
          heartbeat = heartbeats.poll()) {
        heartbeat.run();
      }
    }
    for (FollowerView follower : leader.followers().views(nowNanos)) {
      Expect.equal(FollowerState.STREAMING, follower.state());
    }
  }

  public Leader leader() {
    return leader;
  }

  /**
   * A follower's reply: it has applied all through {@code appliedVersion}, and acknowledges these
   * versions.
   */
  public Reply reply(int follower, long appliedVersion, VersionRanges acknowledged) {
    return new Acknowledgement(
        new Responder(
            followers.get(follower).process(),
            Holdings.through(leader.leadership(), appliedVersion),
            leader.leadership(),
            0),
        acknowledged);
  }

  /**
   * Checks that every write is confirmed and acknowledged by all followers, so nothing piles up.
   */
  public void expectNothingPending() {
    Expect.equal(leader.lastVersion(), leader.confirmedVersion());
    for (FollowerView follower : leader.followers().views(nowNanos)) {
      Expect.equal(leader.lastVersion(), follower.acknowledgedVersion());
    }
  }

  @Override
  public void open(List<String> urls) {}

  @Override
  public void close() {}

  @Override
  public void requestVote(int follower, long number, VoteRequest request) {}

  @Override
  public void pull(int follower, long number, Pull pull) {}

  @Override
  public void timeoutNow(int follower, Leadership leadership) {}

  @Override
  public void openSession(int follower, long session) {}

  @Override
  public void heartbeat(int follower, long heartbeatNumber, Heartbeat heartbeat) {
    HeartbeatReply reply = followers.get(follower).onHeartbeat(heartbeat, nowNanos);
    heartbeats.add(() -> leader.onHeartbeatReply(follower, heartbeatNumber, reply, nowNanos));
  }

  @Override
  public void append(int follower, ProcessIdentity process, List<Mutation> write) {
    sink.append(follower, process, write);
  }

  @Override
  public void snapshot(int follower, SnapshotChunk chunk) {
    throw new IllegalStateException("a follower that streams was sent a snapshot");
  }
}
