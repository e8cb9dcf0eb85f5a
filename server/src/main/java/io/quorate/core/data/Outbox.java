package io.quorate.core.data;

import java.util.List;

/**
 * The only port through which the core sends requests to other nodes. No method waits for an
 * answer: answers come back through {@code Node.onHeartbeatReply}, {@code Node.onAppendReply} and
 * the like, failures through {@code Node.onLost}.
 *
 * <p>The other nodes, here called followers, are numbered from 0 in the order of the list given to
 * {@link #open}. A session begins with {@link #openSession}: unsent requests of earlier sessions
 * are dropped, and their failures are ignored.
 */
public interface Outbox {

  /** Opens links to these nodes, in session 1, and closes all earlier ones. */
  void open(List<String> urls);

  /** Closes all links: there is nothing more to ask other nodes. */
  void close();

  /**
   * Starts over with this follower: drops everything that was handed over for it. Later calls
   * belong to {@code session}.
   */
  void openSession(int follower, long session);

  /**
   * Asks a follower for its identity and progress. At most one heartbeat is under way per follower.
   */
  void heartbeat(int follower, long heartbeatNumber, Heartbeat heartbeat);

  /**
   * Hands a write's mutations to the follower's link, which delays them together, batches them with
   * others and sends them to {@code process}. They are never split.
   *
   * @param write in the order of their versions, at least one
   */
  void append(int follower, ProcessIdentity process, List<Mutation> write);

  /** Sends a chunk of a snapshot. At most one is under way per follower. */
  void snapshot(int follower, SnapshotChunk chunk);

  /**
   * Asks a node for its grant. At most one grant request, heartbeat or pull is under way per node.
   */
  void requestVote(int follower, long number, VoteRequest request);

  /** Asks a node for a part of its state. */
  void pull(int follower, long number, Pull pull);

  /** Asks a follower to take over the leadership. */
  void invite(int follower, Leadership leadership);
}
