package io.quorate.core.sim.world;

import io.quorate.core.data.ClusterSettings;
import io.quorate.core.data.Mutation;
import io.quorate.core.data.Refusal;
import io.quorate.core.kv.WriteResult;
import io.quorate.core.message.LeaderHeartbeat;
import io.quorate.core.message.Reply;
import io.quorate.core.message.SnapshotChunk;
import io.quorate.core.message.VoteRequest;
import io.quorate.core.sim.checks.Ballot;
import io.quorate.core.sim.checks.ClientWrite;
import io.quorate.core.sim.checks.Ledger;
import io.quorate.core.sim.clients.ClientRequest;
import io.quorate.core.sim.faults.Reactions;
import java.util.List;

/**
 * Is told what happens in a simulated cluster. The checks of the rules are observers, and change
 * nothing. {@link Reactions} is one that responds to events with faults.
 */
public interface Observer {

  /** A process has recovered its state, and has not run yet. */
  default void onStarted(SimNode node) {}

  /** The node has ended a step, and the oracle's ledgers are up to date. */
  default void onStep(SimNode node) {}

  /** A tick was due. The node has run its timers, unless it was idle. */
  default void onTick(SimNode node) {}

  default void onRequestSent(PeerRequest request) {}

  /** A leader has put these mutations on a link, as one message. */
  default void onBatchSent(List<Mutation> batch) {}

  /** The receiver is about to handle the request. */
  default void onRequestArrived(Arrival arrival) {}

  default void onReplySent(Arrival arrival, Reply reply) {}

  /** A voter sends a part of its state, in response to a pull. */
  default void onStateSent(Arrival arrival, SnapshotChunk chunk) {}

  /**
   * The sender of the request is about to handle its reply.
   *
   * @param awaited whether this is the first reply to the link's latest heartbeat or vote request,
   *     and that request has not failed
   */
  default void onReplyArrived(PeerRequest request, Reply reply, boolean awaited) {}

  /**
   * The node has handled a leader's heartbeat, and then the time in it.
   *
   * @param sentMillis the cluster time that came with the heartbeat
   * @param beforeMillis the node's cluster time in between; 0 if it had none
   */
  default void onHeartbeatHandled(
      SimNode node, LeaderHeartbeat heartbeat, long sentMillis, long beforeMillis) {}

  /** The node has been offered the time in a reply. */
  default void onTimeReplied(SimNode node, Reply reply, long clusterMillis) {}

  /** The node has just cast a new vote, for itself or another. */
  default void onVote(SimNode node, VoteRequest request) {}

  /** The candidate has stopped collecting votes. */
  default void onVotesCounted(Ballot ballot) {}

  default void onBegun(Ledger ledger) {}

  default void onServing(Ledger ledger) {}

  /** A client sends a write that does not wait for its conditions. */
  default void onClientRequest(ClientRequest request) {}

  /** The write with this last mutation has become visible at its leader. */
  default void onVisible(ClientWrite last) {}

  /** A client gets the response to a request whose write has a version. */
  default void onCompleted(ClientRequest request, WriteResult result) {}

  /** A client's request, or the revocation of its lock, is refused. */
  default void onRefused(ClientRequest request, Refusal refusal) {}

  /** The leader reports that every later one inherits these settings. */
  default void onSettingsCommitted(Ledger ledger, ClusterSettings settings) {}

  /** The disk has persisted one more record. */
  default void onPersisted(SimNode node, SimDisk disk) {}

  /** The disk has replaced a part of its log by a checkpoint. */
  default void onCheckpoint(SimNode node, SimDisk disk) {}
}
