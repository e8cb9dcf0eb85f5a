package io.quorate.replication;

import io.quorate.core.Node;
import io.quorate.core.data.Membership;
import io.quorate.core.store.Store;
import io.quorate.replication.api.FollowerReplica;
import io.quorate.replication.api.Identity;
import io.quorate.replication.api.Measures;
import io.quorate.replication.api.NodeServices;
import io.quorate.replication.api.NodeStatus;
import io.quorate.replication.api.Role;
import io.quorate.replication.format.LeaderInfo;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/** What a node shows to clients while it does not lead. */
final class FollowerNode implements FollowerReplica, PublishedRole {

  private final NodeDriver live;
  private final boolean leadsOn;

  private volatile boolean caughtUp;
  private volatile boolean removed;
  private volatile boolean joining;

  /** Why no leader is known; null when one is. */
  private volatile @Nullable String leaderless = "no leader has made contact";

  FollowerNode(NodeDriver live) {
    this.live = live;
    this.leadsOn = live.core().view().reconfiguring();
  }

  @Override
  public void note(long nowNanos) {
    Node core = live.core();
    caughtUp = core.isCaughtUp();
    removed = core.view().removed();
    Membership members = core.state().membership();
    joining = members != null && members.isJoining();
    leaderless = leaderUrl().isPresent() ? null : whyLeaderless(core);
  }

  private String whyLeaderless(Node core) {
    String reason =
        core.view().wantsToLead() || core.view().removed()
            ? core.servingState().describe()
            : "no leader has made contact";
    String problem = live.peerProblem();
    return problem == null ? reason : reason + "; " + problem;
  }

  /** Updates only {@link #caughtUp}, which readers must not see late. Runs on the loop. */
  void noteCaughtUp() {
    boolean now = live.core().isCaughtUp();
    if (now != caughtUp) {
      caughtUp = now;
    }
  }

  @Override
  public NodeServices node() {
    return live.services();
  }

  @Override
  public Store store() {
    return live.store();
  }

  @Override
  public boolean isCaughtUp() {
    return !store().isPartial() && caughtUp;
  }

  @Override
  public boolean leadsOn() {
    return leadsOn;
  }

  @Override
  public boolean isRemoved() {
    return removed;
  }

  @Override
  public Optional<String> unready() {
    String inTheWay = leaderless;
    if (inTheWay != null) {
      return Optional.of(inTheWay);
    }
    if (!isCaughtUp()) {
      return Optional.of("catching up with the leader");
    }
    // An update stops the next node as soon as this one is ready.
    return joining ? Optional.of("this node does not count yet") : Optional.empty();
  }

  @Override
  public CompletionStage<NodeStatus> status() {
    return live.onLoop(this::statusNow);
  }

  @Override
  public CompletionStage<Measures> measures() {
    return live.onLoop(() -> new Measures(statusNow(), live.persistence().measures(), null));
  }

  private NodeStatus statusNow() {
    Node core = live.core();
    Identity identity = live.identity();
    LeaderInfo leader = leaderUrl().isEmpty() ? null : live.requests().leader();
    Membership members = leader == null ? null : leader.members();
    return new NodeStatus(
        identity.id(),
        Role.FOLLOWER,
        core.state().epochState().leadership().epoch(),
        leader == null ? null : leader.id(),
        leader == null ? null : leader.url(),
        identity.incarnationHex(),
        identity.transport(),
        core.state().lastVersion(),
        core.state().appliedVersion(),
        core.view().confirmedVersion(),
        null,
        members == null ? null : (Integer) members.writeQuorum(),
        members == null ? null : (Long) members.minDelayNanos(),
        members == null ? null : (Long) members.maxDelayNanos(),
        core.store().keys(),
        core.store().tombstones(),
        identity.uptimeMillis(),
        live.watches().size(),
        null,
        null,
        live.persistence().status(),
        live.standing(null, null, null));
  }

  @Override
  public long defaultTimeoutNanos() {
    return live.writeTimeoutNanos();
  }
}
