package io.quorate.core;

import io.quorate.core.data.JointConfig;
import io.quorate.core.data.Leadership;
import io.quorate.core.data.Membership;
import io.quorate.core.data.Revision;
import io.quorate.core.identity.ClusterConflict;
import io.quorate.core.identity.ClusterHeader;
import io.quorate.core.identity.ClusterIdentity;
import io.quorate.core.identity.StoredIdentity;
import io.quorate.core.leader.Leader;
import io.quorate.core.message.Reply;
import io.quorate.core.role.RoleManager;
import io.quorate.core.role.RoleState.CandidateRole;
import io.quorate.core.role.RoleState.LeaderRole;
import io.quorate.core.state.NodeSettings;
import io.quorate.core.state.NodeState;
import io.quorate.core.state.PersistenceWaits;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Rejects messages from other clusters and from disks at the wrong address, and runs the agreement
 * on the {@link ClusterIdentity}. Links pass every message through the guard before the rest of the
 * core sees it. Owned by {@link Node}.
 */
public final class ClusterIdGuard {

  /** The largest epoch after a restore that leaves JavaScript's exact integers ample headroom. */
  private static final long MAX_RESTORE_EPOCH = 1L << 52;

  /** An empty node remembers a member's contact for this many link timeouts. */
  private static final int CONTACT_TIMEOUTS = 3;

  private final NodeSettings settings;
  private final NodeState state;
  private final StoredIdentity stored;
  private final RoleManager roles;
  private final PersistenceWaits persistence;

  /**
   * The voters that have stored this leader's proposal, {@link #acceptedProposal}: bit f is
   * follower f.
   */
  private long acceptors;

  private ClusterIdentity acceptedProposal = ClusterIdentity.NONE;

  ClusterIdGuard(
      NodeSettings settings, NodeState state, RoleManager roles, PersistenceWaits persistence) {
    this.settings = settings;
    this.state = state;
    this.stored = state.clusterIdentity();
    this.roles = roles;
    this.persistence = persistence;
  }

  /**
   * Detects restored data, which has no membership. A restored node votes only in epochs above the
   * wall time in milliseconds, so that no revision from before the restore is reused.
   */
  void start(long nowNanos) {
    Leadership entered = state.epochState().leadership();
    var contents =
        new ClusterIdentity.Backup(
            entered.id(), new Revision(entered.epoch(), state.applied().through()));
    ClusterIdentity own = stored.get();
    if (own.isFreshlyRestored() && !contents.equals(own.backup())) {
      stored.derive(
          ClusterIdentity.NONE); // the data was discarded, or a release without IDs ran on it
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
            && leading.leader().contact().readableUntilNanos() > nowNanos;
    return new ClusterHeader(
        requestIdentity(), enteredEpoch(), unchallenged, to, settings.clientAccess());
  }

  /** A candidate sends the identity of the first cluster that responds, so it never mixes two. */
  private ClusterIdentity requestIdentity() {
    return isElecting() ? stored.preferred() : stored.get();
  }

  private boolean isElecting() {
    return roles.current() instanceof LeaderRole leading
        ? !leading.leader().hasEpoch()
        : roles.current().isCandidate();
  }

  /** The header of a response. An empty follower without a disk is free to join another cluster. */
  public ClusterHeader responseHeader() {
    boolean free = !settings.durable() && state.isEmpty() && !roles.current().isLeader();
    return free
        ? new ClusterHeader(ClusterIdentity.NONE, 0, false, "", settings.clientAccess())
        : new ClusterHeader(stored.get(), enteredEpoch(), false, "", settings.clientAccess());
  }

  private long enteredEpoch() {
    return state.epochState().leadership().epoch();
  }

  /**
   * Checks the cluster header of a request.
   *
   * @return why the request is refused, worded to follow this node's name; null if it is accepted
   */
  public @Nullable String checkRequest(ClusterHeader sender) {
    ClusterIdentity own = stored.get();
    String conflict = ClusterConflict.of(responseHeader(), sender);
    if (conflict != null
        && own.isFreshlyRestored()
        && sender.identity().isBinding()
        && sender.serving()) {
      discardRestored();
      return "was restored from a backup, and now drops that data to join cluster "
          + sender.identity().hex();
    }
    return conflict != null || sender.to().isEmpty() ? conflict : addressConflict(sender.to());
  }

  /**
   * Checks the membership in a heartbeat. A first node that lost its disk falls back on its
   * configured list, and too short a list would elect it without the nodes that have the latest
   * writes.
   *
   * @return why the heartbeat is refused, worded to follow this node's name; null if it is accepted
   */
  public @Nullable String checkMembership(ClusterHeader sender, Membership theirs, long nowNanos) {
    if (settings.durable() && state.isUninitialised()) {
      return checkWhileEmpty(sender, theirs, nowNanos);
    }
    Membership ours = state.membership();
    if (sender.enteredEpoch() > 0
        || ours == null
        || !hasOwnDisk()
        || ours.config().epoch() > 0
        || theirs.config().epoch() > 0) {
      return null; // after a membership change, the newer list replaces the older one
    }
    List<String> urls = theirs.urls();
    boolean same =
        urls.size() == ours.urls().size()
            && urls.stream().skip(1).allMatch(url -> ours.find(url) != JointConfig.NO_NODE);
    return same
        ? null
        : "belongs to a cluster of "
            + String.join(",", ours.urls())
            + ": correct FOLLOWER_URLS or CLUSTER_URLS of the first node";
  }

  /** Records a member of an existing cluster, and refuses an empty candidate that ignores one. */
  private @Nullable String checkWhileEmpty(ClusterHeader sender, Membership theirs, long nowNanos) {
    if (sender.enteredEpoch() > 0) {
      long expiryNanos = nowNanos + CONTACT_TIMEOUTS * settings.limits().linkTimeoutNanos();
      stored.existingCluster().onContact(theirs, expiryNanos);
      return null;
    }
    return stored.existingCluster().conflictWith(theirs, nowNanos);
  }

  /** A request to the peer failed. The peer's identity matters only if it may have voted. */
  void onRequestFailed(int peer) {
    if (!(roles.current() instanceof CandidateRole candidate) || candidate.election().isPreVote()) {
      stored.observe(peer, ClusterIdentity.NONE);
    }
  }

  /**
   * Keeps the restore marker until the discard is persisted. Otherwise a crash would leave a voter
   * that holds the backup.
   */
  private void discardRestored() {
    if (!state.isUninitialised()) {
      state.discard();
      persistence.afterPersisted(() -> stored.derive(ClusterIdentity.NONE));
    }
  }

  private @Nullable String addressConflict(String url) {
    Membership members = state.membership();
    return members != null && hasOwnDisk() ? members.addressConflict(url) : null;
  }

  private boolean hasOwnDisk() {
    return settings.durable() && !state.isUninitialised() && !stored.get().isFreshlyRestored();
  }

  /** Called after the core has handled a heartbeat: a follower adopts its leader's identity. */
  public void onHeartbeat(ClusterHeader sender, Leadership leadership) {
    boolean follows =
        leadership.epoch() > 0
            && !roles.current().isLeader()
            && state.votedFor().equals(leadership);
    if (follows && sender.identity().id() != 0 && !responseHeader().identity().isBinding()) {
      stored.set(sender.identity());
    }
  }

  /**
   * Checks the response to a heartbeat or a vote request, and records the peer's identity.
   *
   * @return why the response must be dropped, worded to follow the peer's name; null if it is
   *     accepted
   */
  public @Nullable String checkResponse(int peer, ClusterHeader theirs, Reply reply) {
    String conflict =
        ClusterConflict.of(
            theirs,
            new ClusterHeader(
                requestIdentity(), enteredEpoch(), false, "", settings.clientAccess()));
    if (conflict != null) {
      return conflict;
    }
    if (isElecting()) {
      stored.observe(peer, theirs.identity());
    } else if (roles.current() instanceof LeaderRole leading
        && !stored.get().isBinding()
        && reply.hasIntactData()
        && reply.votedFor().equals(leading.leader().leadership())) {
      recordAcceptance(peer, theirs.identity());
    }
    return null;
  }

  private void recordAcceptance(int follower, ClusterIdentity theirs) {
    Membership members = state.membership();
    if (theirs.isBinding()) {
      stored.set(theirs);
    } else if (theirs.equals(stored.get())
        && members != null
        && JointConfig.contains(members.config().incoming(), members.nodeOf(follower))) {
      if (!theirs.equals(acceptedProposal)) {
        acceptors = 0;
      }
      acceptors |= 1L << follower;
      acceptedProposal = theirs;
    }
  }

  /**
   * Runs after each step. A serving leader makes its proposal binding once enough followers have
   * stored it.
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
    int holders = own.equals(acceptedProposal) ? Long.bitCount(acceptors) : 0;
    if (own.proposedEpoch() != leadership.epoch()) {
      stored.propose(
          leadership.epoch(), leadership.id()); // storing the proposal failed at the election
    } else if (!settings.durable() || holders >= bindingQuorum(serving)) {
      stored.set(own.bound());
    }
  }

  /** Enough followers that every later election includes one of them or this node. */
  private int bindingQuorum(Leader serving) {
    int minimum = Math.min(settings.initialMinimum(), serving.followers().size());
    return state.policy().isSet() ? serving.minimum().commitQuorum() : minimum;
  }
}
