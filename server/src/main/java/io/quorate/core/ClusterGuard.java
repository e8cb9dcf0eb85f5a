package io.quorate.core;
import io.quorate.core.role.RoleManager;

import io.quorate.core.role.RoleState.CandidateRole;
import io.quorate.core.role.RoleState.LeaderRole;
import io.quorate.core.data.Leadership;
import io.quorate.core.data.Membership;
import io.quorate.core.data.Reply;
import io.quorate.core.data.Revision;
import io.quorate.core.data.JointConfig;
import io.quorate.core.identity.ClusterConflict;
import io.quorate.core.identity.ClusterHeader;
import io.quorate.core.identity.ClusterIdentity;
import io.quorate.core.identity.StoredIdentity;
import io.quorate.core.leader.Leader;
import io.quorate.core.state.NodeSettings;
import io.quorate.core.state.NodeState;
import io.quorate.core.state.PersistenceWaits;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Keeps nodes of other clusters, and disks at the wrong address, away from the rest of the core,
 * and agrees on the {@link ClusterIdentity}. Links pass every message through it first, and drop
 * those that it refuses. A null header stands for a release that sends none. Owned by {@link Node}.
 */
public final class ClusterGuard {

  /** The largest epoch after a restore that leaves JavaScript's exact integers ample headroom. */
  private static final long MAX_RESTORE_EPOCH = 1L << 52;

  private final NodeSettings settings;
  private final NodeState state;
  private final StoredIdentity stored;
  private final RoleManager roles;
  private final PersistenceWaits persisting;

  /** Voters that have stored {@link #echoed}, this leader's proposal: bit f is follower f. */
  private long echoes;

  private ClusterIdentity echoed = ClusterIdentity.NONE;

  ClusterGuard(NodeSettings settings, NodeState state, RoleManager roles, PersistenceWaits persisting) {
    this.settings = settings;
    this.state = state;
    this.stored = state.cluster();
    this.roles = roles;
    this.persisting = persisting;
  }

  /**
   * Recognizes restored data by its lack of a membership. Such a node votes only for epochs above
   * the wall clock in milliseconds, so that no revision from before the restore is used again.
   */
  void start(long nowNanos) {
    Leadership entered = state.epochState().leadership();
    var contents =
        new ClusterIdentity.Backup(
            entered.id(), new Revision(entered.epoch(), state.applied().through()));
    ClusterIdentity own = stored.get();
    if (own.isFreshlyRestored() && !contents.equals(own.backup())) {
      stored.derive(ClusterIdentity.NONE); // it was discarded, or an earlier release has run on it
    } else if (own.id() == 0 && !state.isUninitialised() && state.membership() == null) {
      stored.derive(ClusterIdentity.restoredFrom(contents));
    }
    if (stored.get().isFreshlyRestored()) {
      long wallMillis = Math.min(settings.wall().millis(nowNanos), MAX_RESTORE_EPOCH);
      long epoch = Math.max(state.votedFor().epoch() + 1, wallMillis);
      state.voteFor(new Leadership(epoch, settings.ids().getAsLong()));
    }
  }

  /** The header of a request to the node at this URL. */
  public ClusterHeader requestHeader(String to, long nowNanos) {
    boolean unchallenged =
        roles.current() instanceof LeaderRole leading
            && leading.isServing()
            && leading.leader().readableUntilNanos() > nowNanos;
    return new ClusterHeader(requestIdentity(), enteredEpoch(), unchallenged, to);
  }

  /** A candidate speaks for the first cluster that responds, so that it never mixes two. */
  private ClusterIdentity requestIdentity() {
    return isElecting() ? stored.preferred() : stored.get();
  }

  private boolean isElecting() {
    return roles.current() instanceof LeaderRole leading
        ? !leading.leader().isWon()
        : roles.current().isCandidate();
  }

  /** The header of a response. Without a disk, a follower that holds nothing is free to leave. */
  public ClusterHeader responseHeader() {
    boolean free = !settings.durable() && state.isEmpty() && !roles.current().isLeader();
    return free
        ? ClusterHeader.of(ClusterIdentity.NONE)
        : new ClusterHeader(stored.get(), enteredEpoch(), false, "");
  }

  private long enteredEpoch() {
    return state.epochState().leadership().epoch();
  }

  /** Why this node refuses the request, worded to follow this node's name; null if it does not. */
  public @Nullable String checkRequest(@Nullable ClusterHeader sender) {
    ClusterIdentity own = stored.get();
    if (sender == null) {
      return own.backup() == null || own.isBinding()
          ? null
          : "was restored from a backup, and cannot tell whether a node of an earlier release was: start all restored nodes with one release";
    }
    String conflict = ClusterConflict.of(responseHeader(), sender);
    if (conflict != null
        && own.isFreshlyRestored()
        && sender.identity().isBinding()
        && sender.serving()) {
      discardRestored();
      return "was restored from a backup, and now drops that data to join cluster "
          + sender.identity().hex();
    }
    return conflict != null || sender.to().isEmpty() ? conflict : misplacedAt(sender.to());
  }

  /**
   * Checks the list of nodes in a heartbeat. A first node that lost its disk goes by its variables,
   * and too short a list would elect it without the nodes that have the latest writes.
   *
   * @return why this node refuses the heartbeat, worded to follow its name; null if it does not
   */
  public @Nullable String checkList(@Nullable ClusterHeader sender, Membership theirs) {
    Membership ours = state.membership();
    if (sender == null
        || sender.enteredEpoch() > 0
        || ours == null
        || !hasOwnDisk()
        || ours.config().epoch() > 0) {
      return null; // after a membership change, the response corrects the sender's list
    }
    List<String> urls = theirs.urls();
    boolean same =
        urls.size() == ours.urls().size()
            && urls.stream().skip(1).allMatch(url -> ours.find(url) != JointConfig.NOBODY);
    return same
        ? null
        : "belongs to a cluster of "
            + String.join(",", ours.urls())
            + ": correct FOLLOWER_URLS or CLUSTER_URLS of the first node";
  }

  /** A peer is out of reach. Unless it may have voted, its identity no longer matters. */
  void onLost(int peer) {
    if (!(roles.current() instanceof CandidateRole candidate) || candidate.election().isPreVote()) {
      stored.observe(peer, ClusterIdentity.NONE);
    }
  }

  /**
   * The marker stays until the discard is persisted, or a crash would make a voter of the backup.
   */
  private void discardRestored() {
    if (!state.isUninitialised()) {
      state.discard();
      persisting.then(() -> stored.derive(ClusterIdentity.NONE));
    }
  }

  private @Nullable String misplacedAt(String url) {
    Membership members = state.membership();
    return members != null && hasOwnDisk() ? members.misplacedAt(url) : null;
  }

  private boolean hasOwnDisk() {
    return settings.durable() && !state.isUninitialised() && !stored.get().isFreshlyRestored();
  }

  /**
   * The core has handled a heartbeat of this leadership: a follower takes its leader's identity.
   */
  public void onHeartbeat(@Nullable ClusterHeader sender, Leadership leadership) {
    boolean follows =
        leadership.epoch() > 0 && !roles.current().isLeader() && state.votedFor().equals(leadership);
    if (follows
        && sender != null
        && sender.identity().id() != 0
        && !responseHeader().identity().isBinding()) {
      stored.set(sender.identity());
    }
  }

  /**
   * Checks a response to a heartbeat or a vote request, and learns from it.
   *
   * @return why it must be dropped, worded to follow the peer's name; null if it need not be
   */
  public @Nullable String checkResponse(int peer, @Nullable ClusterHeader responder, Reply reply) {
    ClusterHeader theirs =
        responder != null
            ? responder
            : new ClusterHeader(ClusterIdentity.NONE, reply.leadership().epoch(), false, "");
    String conflict =
        ClusterConflict.of(theirs, new ClusterHeader(requestIdentity(), enteredEpoch(), false, ""));
    if (conflict != null) {
      return conflict;
    }
    if (isElecting()) {
      stored.observe(peer, theirs.identity());
    } else if (roles.current() instanceof LeaderRole leading
        && !stored.get().isBinding()
        && reply.counts()
        && reply.votedFor().equals(leading.leader().leadership())) {
      noteEcho(peer, theirs.identity());
    }
    return null;
  }

  private void noteEcho(int follower, ClusterIdentity theirs) {
    Membership members = state.membership();
    if (theirs.isBinding()) {
      stored.set(theirs);
    } else if (theirs.equals(stored.get())
        && members != null
        && JointConfig.has(members.config().incoming(), members.nodeOf(follower))) {
      echoes = (theirs.equals(echoed) ? echoes : 0) | 1L << follower;
      echoed = theirs;
    }
  }

  /**
   * Ends each step. A serving leader binds its proposal once as many followers have stored it as
   * every write needs. Followers of an earlier release serve, but store nothing.
   */
  void advance() {
    if (stored.get().isBinding()
        || !(roles.current() instanceof LeaderRole leading)
        || !leading.isServing()) {
      return;
    }
    Leader serving = leading.leader();
    Leadership leadership = serving.leadership();
    ClusterIdentity own = stored.get();
    int holders = own.equals(echoed) ? Long.bitCount(echoes) : 0;
    if (own.proposedEpoch() != leadership.epoch()) {
      stored.propose(leadership.epoch(), leadership.id()); // the disk refused it at the election
    } else if (!settings.durable()
        || holders >= Math.min(settings.minWriteQuorum(), serving.followers().size())) {
      stored.set(own.bound());
    }
  }
}
