package io.quorate.core;

import io.quorate.core.data.Leadership;
import io.quorate.core.data.Membership;
import io.quorate.core.follower.Follower;
import io.quorate.core.health.DiskMonitor;
import io.quorate.core.membership.Switchover;
import io.quorate.core.message.Append;
import io.quorate.core.message.Heartbeat;
import io.quorate.core.message.HeartbeatReply;
import io.quorate.core.message.Pull;
import io.quorate.core.message.Reply;
import io.quorate.core.message.SnapshotChunk;
import io.quorate.core.message.VoteReply;
import io.quorate.core.message.VoteRequest;
import io.quorate.core.role.RoleManager;
import io.quorate.core.role.RoleState;
import io.quorate.core.state.ClusterClock;
import io.quorate.core.state.NodeSettings;
import io.quorate.core.state.NodeState;
import io.quorate.core.view.LeaderAddress;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The entry points of a {@link Node} for the requests and replies of other nodes. A reply is sent
 * only once every record that it depends on is persisted.
 */
public final class PeerMessages {

  private final Steps steps;
  private final NodeSettings settings;
  private final NodeState state;
  private final DiskMonitor diskMonitor;
  private final ClusterClock clock;
  private final Follower follower;
  private final RoleManager roles;
  private final Switchover switchover;
  private final ClusterIdGuard guard;
  private final PeerRequestHandler peerRequests;
  private final FailStop failStop;

  PeerMessages(
      Steps steps,
      NodeSettings settings,
      NodeState state,
      DiskMonitor diskMonitor,
      ClusterClock clock,
      Follower follower,
      RoleManager roles,
      Switchover switchover,
      ClusterIdGuard guard,
      PeerRequestHandler peerRequests) {
    this.steps = steps;
    this.settings = settings;
    this.state = state;
    this.diskMonitor = diskMonitor;
    this.clock = clock;
    this.follower = follower;
    this.roles = roles;
    this.switchover = switchover;
    this.guard = guard;
    this.peerRequests = peerRequests;
    this.failStop = steps.failStop();
  }

  /**
   * Handles a heartbeat or a pre-vote request.
   *
   * @param address the sender's address
   * @param members the sender's membership; stored only if this node follows the sender
   */
  public void onHeartbeat(
      Heartbeat heartbeat,
      LeaderAddress address,
      @Nullable Membership members,
      Consumer<? super HeartbeatReply> callback,
      long nowNanos) {
    Consumer<HeartbeatReply> labelled =
        reply ->
            callback.accept(
                reply.with(
                    new HeartbeatReply.Machine(
                        settings.zone(),
                        state.disk().isFull(),
                        diskMonitor.speed(),
                        state.isDiverged())));
    steps.run(
        nowNanos, () -> peerRequests.onHeartbeat(heartbeat, address, members, labelled, nowNanos));
  }

  /** Applies the leader's mutations, and replies once they, or newer ones, are persisted. */
  public void onAppend(Append append, Consumer<Reply> callback, long nowNanos) {
    failStop.enter();
    try {
      peerRequests.onAppend(append, callback, nowNanos);
      steps.advance(nowNanos);
      failStop.exit();
    } catch (Throwable bug) {
      failStop.fail(bug);
      throw bug;
    }
  }

  /** Receives a chunk of the leader's snapshot, and replies once it is persisted. */
  public void onSnapshot(SnapshotChunk chunk, Consumer<Reply> callback, long nowNanos) {
    steps.run(nowNanos, () -> peerRequests.onSnapshot(chunk, callback, nowNanos));
  }

  /** Handles a candidate's vote request. A leader that votes steps down. */
  public void onVoteRequest(
      VoteRequest request, Consumer<? super VoteReply> callback, long nowNanos) {
    steps.run(nowNanos, () -> peerRequests.onVoteRequest(request, callback, nowNanos));
  }

  /** Sends a chunk of this node's state to the candidate that it voted for; others get null. */
  public void onPull(Pull pull, Consumer<@Nullable SnapshotChunk> callback, long nowNanos) {
    failStop.run(() -> peerRequests.onPull(pull, callback, nowNanos));
  }

  /** Handles the leader's transfer of its leadership: the equivalent of Raft's TimeoutNow. */
  public void onTimeoutNow(Leadership from, Consumer<Reply> callback, long nowNanos) {
    steps.run(nowNanos, () -> peerRequests.onTimeoutNow(from, callback, nowNanos));
  }

  /**
   * Handles the cluster time in a heartbeat, if this node follows the sender.
   *
   * @param clusterMillis 0 if the heartbeat had none
   */
  public void onClusterTime(Leadership leadership, long clusterMillis, long nowNanos) {
    if (clusterMillis != 0 && !roles.current().isLeader() && follower.follows(leadership)) {
      failStop.run(() -> clock.syncToLeader(clusterMillis, nowNanos));
    }
  }

  /**
   * Handles the cluster time in a reply, unless this node is already certain of the time.
   *
   * @param clusterMillis 0 if the reply had none
   */
  public void onClusterTime(Reply reply, long clusterMillis, long nowNanos) {
    if (clusterMillis != 0 && reply.hasIntactData()) {
      failStop.run(() -> clock.syncIfUncertain(clusterMillis, nowNanos));
    }
  }

  /** A part of a large append or chunk has arrived here. */
  public void onIncomingTransfer(long nowNanos) {
    failStop.run(() -> roles.onIncomingTransfer(nowNanos));
  }

  /** A connection on which this leadership sent heartbeats has closed. */
  public void onDisconnected(Leadership leadership) {
    failStop.run(
        () -> {
          if (follower.follows(leadership)) {
            roles.onLeaderDisconnected();
          }
        });
  }

  /** Handles the reply to a heartbeat or a pre-vote request. */
  public void onHeartbeatReply(int peer, long number, HeartbeatReply reply, long nowNanos) {
    steps.run(
        nowNanos,
        () -> {
          RoleState role = roles.current();
          role.onHeartbeatReply(peer, number, reply, nowNanos);
          if (role.isLeader()) {
            switchover.onHeartbeatReply(peer, reply);
          }
        });
  }

  /** Handles the reply to a vote request. */
  public void onVoteReply(int peer, long number, VoteReply reply, long nowNanos) {
    steps.run(nowNanos, () -> roles.current().onVoteReply(peer, number, reply, nowNanos));
  }

  /** Handles the reply to a pull. */
  public void onPullReply(int peer, long number, @Nullable SnapshotChunk chunk, long nowNanos) {
    steps.run(nowNanos, () -> roles.current().onPullReply(peer, number, chunk, nowNanos));
  }

  /** Handles the reply to an append. */
  public void onAppendReply(int peer, Reply reply, long nowNanos) {
    failStop.enter();
    try {
      roles.current().onAppendReply(peer, reply, nowNanos);
      steps.advance(nowNanos);
      failStop.exit();
    } catch (Throwable bug) {
      failStop.fail(bug);
      throw bug;
    }
  }

  /** Handles the reply to a snapshot chunk. */
  public void onSnapshotReply(int peer, SnapshotChunk chunk, Reply reply, long nowNanos) {
    steps.run(nowNanos, () -> roles.current().onSnapshotReply(peer, chunk, reply, nowNanos));
  }

  /** Handles the reply of the transfer target to TimeoutNow. */
  public void onTimeoutNowReply(Reply reply, long nowNanos) {
    steps.run(nowNanos, () -> switchover.onTimeoutNowReply(reply));
  }

  /** A part of an append or a chunk has crossed the link to this peer. */
  public void onTransferProgress(int peer, long nowNanos) {
    steps.run(nowNanos, () -> roles.current().onTransferProgress(peer, nowNanos));
  }

  /** A request of this session failed or timed out. */
  public void onRequestFailed(int peer, long session, long nowNanos) {
    steps.run(
        nowNanos,
        () -> {
          guard.onRequestFailed(peer);
          roles.current().onRequestFailed(peer, session, nowNanos);
        });
  }
}
