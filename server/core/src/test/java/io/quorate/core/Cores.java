package io.quorate.core;

import io.quorate.core.data.Leadership;
import io.quorate.core.data.Membership;
import io.quorate.core.data.ProcessIdentity;
import io.quorate.core.data.VersionRanges;
import io.quorate.core.identity.ClientAccess;
import io.quorate.core.leader.Leader;
import io.quorate.core.leader.LeaderFactory;
import io.quorate.core.leader.LeaderObserver;
import io.quorate.core.message.Acknowledgement;
import io.quorate.core.message.Append;
import io.quorate.core.message.Heartbeat;
import io.quorate.core.message.Heartbeat.SharedSettings;
import io.quorate.core.message.HeartbeatReply;
import io.quorate.core.message.Holdings;
import io.quorate.core.message.LeaderHeartbeat;
import io.quorate.core.message.LeaderHeartbeat.Mandate;
import io.quorate.core.message.LeaderHeartbeat.Origin;
import io.quorate.core.message.Outbox;
import io.quorate.core.message.Reply;
import io.quorate.core.message.Responder;
import io.quorate.core.message.SnapshotChunk;
import io.quorate.core.message.VoteReply;
import io.quorate.core.response.PendingResponses;
import io.quorate.core.role.RoleState;
import io.quorate.core.state.AvailabilitySettings;
import io.quorate.core.state.ClusterClock;
import io.quorate.core.state.LeaderLimits;
import io.quorate.core.state.NodeSettings;
import io.quorate.core.state.NodeState;
import io.quorate.core.state.RequestNumbers;
import io.quorate.core.state.TestLimits;
import io.quorate.core.state.WallClock;
import io.quorate.core.store.HeapRegions;
import io.quorate.core.store.Store;
import io.quorate.core.view.LeaderAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Creates in-memory nodes for the tests of any package. Such a node replies synchronously, so these
 * methods return its replies.
 */
public final class Cores {

  /** The random id of every leadership that begins here. */
  public static final long LEADERSHIP_ID = 42;

  /** A wall clock that is never set. */
  public static final WallClock WALL = nowNanos -> nowNanos / 1_000_000;

  private static final int MIN_WRITE_QUORUM = 1;

  private Cores() {}

  /** The node's leader, even if it does not serve yet; null in the other roles. */
  public static @Nullable Leader leaderOrNull(Node node) {
    return node.role() instanceof RoleState.LeaderRole leading ? leading.leader() : null;
  }

  /** The clock of a cluster that began at 0 ns. */
  public static ClusterClock clock() {
    return new ClusterClock(WALL, new Store(HeapRegions.NONE), 0);
  }

  /**
   * A node that follows the sender of any heartbeat, started at 0 ns. The node installs snapshots
   * in place, without staging. One client may wait for a version.
   */
  public static Node follower(ProcessIdentity process) {
    LeaderLimits limits =
        new TestLimits()
            .backlogBytes(1)
            .waitingWrites(1)
            .linkTimeoutNanos(1)
            .heartbeatNanos(1, 1)
            .make();
    return start(settings(process, null, 0, limits), new NoOpOutbox());
  }

  /**
   * A node that leads as soon as {@code startQuorum} of its followers have responded, started at 0
   * ns.
   *
   * @param names one for each follower
   */
  public static Node leader(
      List<String> names, int startQuorum, LeaderLimits limits, Outbox outbox) {
    List<String> urls = new ArrayList<>();
    urls.add("http://leader");
    names.forEach(name -> urls.add("http://" + name));
    Membership members = new Membership(urls, 0, startQuorum, 0, 0);
    return start(settings(new ProcessIdentity(99, 99), members, startQuorum, limits), outbox);
  }

  /** A leader role outside any node, which has yet to poll its followers and claim an epoch. */
  public static Leader leaderRole(
      ProcessIdentity process,
      List<String> names,
      int startQuorum,
      LeaderLimits limits,
      Outbox outbox) {
    var state = new NodeState(limits.backlogBytes());
    var responses = new PendingResponses(limits);
    return new LeaderFactory(
            state,
            "",
            limits,
            clock(),
            responses,
            outbox,
            new RequestNumbers(),
            LeaderObserver.NONE)
        .inMemory(process, names, LEADERSHIP_ID, startQuorum, MIN_WRITE_QUORUM, 0);
  }

  /** A leader without followers, which leads already. */
  public static Leader singleNodeLeader(LeaderLimits limits) {
    Node leader = leader(List.of(), 1, limits, new NoOpOutbox());
    leader.tick(0);
    return leaderOf(leader);
  }

  /** Starts an empty node at 0 ns. */
  public static Node start(NodeSettings settings, Outbox outbox) {
    NodeState state = new NodeState(settings.limits().backlogBytes());
    Node node = new Node(settings, state, outbox, () -> {}, 0);
    node.start(0);
    return node;
  }

  private static NodeSettings settings(
      ProcessIdentity process, @Nullable Membership members, int startQuorum, LeaderLimits limits) {
    return new NodeSettings(
        process,
        members,
        startQuorum,
        false,
        () -> false,
        MIN_WRITE_QUORUM,
        0,
        0,
        AvailabilitySettings.FIXED,
        limits,
        WALL,
        () -> LEADERSHIP_ID,
        "",
        ClientAccess.UNSPECIFIED);
  }

  /** The node's leader role; throws if the node does not lead. */
  public static Leader leaderOf(Node node) {
    Leader leader = leaderOrNull(node);
    if (leader == null) {
      throw new AssertionError("the node does not lead");
    }
    return leader;
  }

  /** The first leader's heartbeat to a process that it knows, before the first write. */
  public static Heartbeat heartbeat(Leadership leadership, ProcessIdentity process) {
    return LeaderHeartbeat.beforeFirstWrite(
        new Mandate(leadership, 0, Origin.FOUNDED),
        process,
        new SharedSettings(MIN_WRITE_QUORUM, 0));
  }

  /** The reply of a follower with intact data that has applied everything through this version. */
  public static HeartbeatReply accepted(
      ProcessIdentity process, Leadership entered, Leadership votedFor, long version) {
    return new HeartbeatReply(
        Reply.Verdict.ACCEPTED,
        Reply.Role.FOLLOWER,
        new Responder(process, Holdings.through(entered, version), votedFor, 0));
  }

  /** The vote of a node that would send this reply to a probe. */
  public static VoteReply asVote(HeartbeatReply reply) {
    return new VoteReply(reply.verdict(), reply.role(), reply.responder());
  }

  /** Sends a heartbeat to the node and returns the reply. */
  public static HeartbeatReply send(Node node, Heartbeat heartbeat, long nowNanos) {
    return singleReply(
        respond ->
            node.peers()
                .onHeartbeat(
                    heartbeat, new LeaderAddress("http://leader", null), null, respond, nowNanos));
  }

  /** Sends an append to the node and returns the reply. */
  public static Reply send(Node node, Append append, long nowNanos) {
    return singleReply(respond -> node.peers().onAppend(append, respond, nowNanos));
  }

  /** Sends a snapshot chunk to the node and returns the reply. */
  public static Reply send(Node node, SnapshotChunk chunk, long nowNanos) {
    return singleReply(respond -> node.peers().onSnapshot(chunk, respond, nowNanos));
  }

  /** The versions that a reply names besides its applied prefix. */
  public static VersionRanges versionsIn(Reply reply) {
    if (reply instanceof Acknowledgement acknowledgement) {
      return acknowledgement.versions();
    }
    return reply instanceof VoteReply vote && vote.salvageableVersion() > 0
        ? new VersionRanges().add(vote.salvageableVersion())
        : new VersionRanges();
  }

  private static <R extends Reply> R singleReply(Consumer<Consumer<R>> request) {
    List<R> replies = new ArrayList<>();
    request.accept(replies::add);
    if (replies.size() != 1) {
      throw new AssertionError("replied " + replies.size() + " times");
    }
    return replies.get(0);
  }
}
