package io.quorate.replication.api;

import io.netty.buffer.ByteBuf;
import io.quorate.cluster.HttpUrl;
import io.quorate.core.data.Key;
import io.quorate.core.data.Revision;
import io.quorate.core.feed.WatchedKeys;
import io.quorate.core.identity.ClusterHeader;
import io.quorate.core.store.Store;
import io.quorate.core.view.VersionWaitOutcome;
import io.quorate.events.Event;
import io.quorate.events.NodeHistory;
import io.quorate.peer.convergence.StoreDigest;
import io.quorate.peer.format.Formats;
import io.quorate.peer.format.ReplicationResponse;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The operations that a node offers to its HTTP pipeline in every role. Any thread may call, and
 * stages may complete on any thread.
 */
public interface NodeServices {

  /** The HTTP header in which another node's request lists the formats that the sender supports. */
  String FORMATS = Formats.HEADER;

  /** The HTTP header in which a node names its cluster. */
  String CLUSTER = ClusterHeader.NAME;

  /**
   * Reads the store on the node's loop, so that no write interleaves. The function must be brief.
   */
  <T> CompletionStage<T> readOnEventLoop(Function<Store, T> read);

  /**
   * Completes once the node's loop has run the tasks that it has now, and has then served its
   * sockets. Completes at once if called on that loop.
   */
  CompletionStage<?> awaitNextIteration();

  /** The cluster's ID; null until it is binding. */
  @Nullable String clusterId();

  /** Finds the cluster's leader. */
  LeaderSearch leaderSearch();

  MemberDirectory memberDirectory();

  /** This node's events, roles and write rates in so many recent milliseconds. */
  CompletionStage<NodeHistory> history(long windowMillis);

  /** Adds an event that happens now to this node's history. */
  void record(Event event);

  /** A digest computed from the stored bytes now, on a separate thread. */
  CompletionStage<StoreDigest> digest();

  /**
   * Waits until this node has reached the version: a leader has confirmed this write or all through
   * it, a follower has applied all through it. Cancel the future when nobody waits for it any more.
   *
   * @param requestBytes the heap that the waiting request retains
   */
  CompletableFuture<VersionWaitOutcome> awaitVersion(
      Revision revision, long timeoutNanos, long requestBytes);

  /**
   * Sends a client the confirmed writes as they are confirmed.
   *
   * @param after newer writes are sent; null starts with the next one to be confirmed
   * @param keys whose writes are sent
   * @param heartbeatNanos how long to be silent before a heartbeat is sent
   * @param texts the encoded events, shared by all watches of a node
   */
  CompletionStage<WatchStart> watch(
      @Nullable Revision after, WatchedKeys keys, long heartbeatNanos, EventTexts texts);

  /**
   * Handles a request from another node.
   *
   * @param path what follows {@code /v1/replication/}
   * @param formats value of the {@link #FORMATS} header; null if it is missing
   * @param cluster value of the {@link #CLUSTER} header; null if it is missing
   * @param body the complete body; released by this method
   * @return the response, whose body the caller releases
   */
  CompletionStage<ReplicationResponse> onReplication(
      String path, @Nullable String formats, @Nullable String cluster, ByteBuf body);

  /** More of another node's large request has arrived. */
  default void onReplicationProgress() {}

  /**
   * Makes this node the leader.
   *
   * @param force whether to proceed with too few votes, so that confirmed writes may be lost
   * @return {@link ClusterChangeResult.Promoted} once it serves, {@link
   *     ClusterChangeResult.Refused}, also if it leads already, or {@link
   *     ClusterChangeResult.TimedOut}
   */
  CompletionStage<ClusterChangeResult> promote(boolean force, long timeoutNanos);

  /** A snapshot file of all that this node holds at one version. The stream has not begun yet. */
  SnapshotStream snapshot();

  /**
   * Whether this node has a complete state, possibly an old one, and knows of no serving leader.
   */
  boolean isLeaderlessWithData();

  /**
   * Alters a stored value without replicating the change, for tests only. Completes with whether
   * there was one to alter.
   */
  CompletionStage<Boolean> alter(Key key, Alteration alteration);

  /** Cuts or restores the link from this node to another one, for tests and demonstrations. */
  CompletionStage<Void> cut(HttpUrl to, boolean nowCut);

  /** What {@link #alter} does. */
  enum Alteration {
    BYTE,
    VERSION
  }
}
