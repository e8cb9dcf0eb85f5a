package io.quorate.core.message;

import io.quorate.core.data.Leadership;
import io.quorate.core.data.Mutation;
import io.quorate.core.data.ProcessIdentity;
import java.util.List;

/**
 * The only port through which the core sends requests to other nodes. No method blocks: replies
 * arrive through {@code PeerMessages.onHeartbeatReply}, {@code onAppendReply} and the like,
 * failures through {@code onRequestFailed}.
 *
 * <p>The other nodes, here called followers, are numbered from 0 in the order of the list given to
 * {@link #open}. A session begins with {@link #openSession}: unsent requests of earlier sessions
 * are dropped, and their failures are ignored.
 */
public interface Outbox {

  /** The maximum size of several writes in one call of {@link #append}. */
  int MAX_GROUP_BYTES = 512 << 10;

  /** Opens links to these nodes, in session 1, and closes all earlier ones. */
  void open(List<String> urls);

  /** Closes all links. */
  void close();

  /**
   * Resets the link to this follower and drops everything queued on it. Later calls belong to
   * {@code session}.
   */
  void openSession(int follower, long session);

  /**
   * Follows {@link #openSession} after a failure: the follower may have moved, so no connection may
   * be reused.
   */
  default void disconnect(int follower) {}

  /** Sends a heartbeat or a pre-vote request. At most one is in flight per follower. */
  void heartbeat(int follower, long heartbeatNumber, Heartbeat heartbeat);

  /**
   * Queues the mutations of one write, or of a group of dependent writes, on the follower's link,
   * which delays them as a unit, batches them with others and sends them to {@code process}. They
   * are never split or reordered.
   *
   * @param write at least one mutation, in version order
   */
  void append(int follower, ProcessIdentity process, List<Mutation> write);

  /** Sends a snapshot chunk. If it overtakes an earlier one, the follower refuses it. */
  void snapshot(int follower, SnapshotChunk chunk);

  /** How many chunks in flight keep the link to this follower busy. */
  default int maxChunksInFlight(int follower) {
    return 1;
  }

  /** Sends a vote request. At most one vote request, heartbeat or pull is in flight per node. */
  void requestVote(int follower, long number, VoteRequest request);

  /** Requests a chunk of a node's state. */
  void pull(int follower, long number, Pull pull);

  /** Invites a follower to start an election at once: the equivalent of Raft's TimeoutNow. */
  void timeoutNow(int follower, Leadership leadership);
}
