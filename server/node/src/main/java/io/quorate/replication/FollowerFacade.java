package io.quorate.replication;

import io.quorate.cluster.Identity;
import io.quorate.core.Node;
import io.quorate.core.data.Membership;
import io.quorate.core.store.Store;
import io.quorate.peer.format.LeaderInfo;
import io.quorate.replication.api.FollowerReplica;
import io.quorate.replication.api.HealthProblem;
import io.quorate.replication.api.HealthProblem.Kind;
import io.quorate.replication.api.Measures;
import io.quorate.replication.api.NodeServices;
import io.quorate.replication.api.NodeStatus;
import io.quorate.replication.api.Role;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The role that is published to the HTTP layer while this node is not the leader. */
final class FollowerFacade implements FollowerReplica, PublishedRole {

  private final NodeDriver driver;
  private final boolean reconfiguring;

  private volatile boolean caughtUp;
  private volatile boolean removed;
  private volatile @Nullable Membership membership;
  private volatile boolean joining;
  private volatile boolean lagging;
  private volatile boolean leaderCutOff;

  /** Why no leader is known; null when one is. */
  private volatile @Nullable String noLeaderReason = "no leader has made contact";

  FollowerFacade(NodeDriver driver) {
    this.driver = driver;
    this.reconfiguring = driver.core().view().reconfiguring();
  }

  /** Updates the fields that other threads read. Runs on the loop. */
  void refresh() {
    Node core = driver.core();
    caughtUp = core.isCaughtUp();
    removed = core.view().removed();
    Membership members = core.state().membership();
    membership = members;
    joining = members != null && members.isJoining();
    lagging = core.view().lagging();
    leaderCutOff = core.hasCutOffLeader(System.nanoTime());
    noLeaderReason = leaderUrl().isPresent() ? null : describeNoLeader(core);
  }

  private String describeNoLeader(Node core) {
    String reason =
        core.view().wantsToLead() || core.view().removed()
            ? core.servingState().describe()
            : "no leader has made contact";
    String problem = driver.peerProblem();
    return problem == null ? reason : reason + "; " + problem;
  }

  /** Updates only {@link #caughtUp}, which readers must not see late. Runs on the loop. */
  void refreshCaughtUp() {
    boolean now = driver.core().isCaughtUp();
    if (now != caughtUp) {
      caughtUp = now;
    }
  }

  @Override
  public NodeServices node() {
    return driver.services();
  }

  @Override
  public Store store() {
    return driver.store();
  }

  @Override
  public boolean isCaughtUp() {
    return !store().isPartial() && caughtUp;
  }

  @Override
  public boolean isReconfiguring() {
    return reconfiguring;
  }

  @Override
  public boolean isRemoved() {
    return removed;
  }

  @Override
  public @Nullable Membership membership() {
    return membership;
  }

  /** A slow disk alone leaves a follower ready. But it may be why the node is not. */
  @Override
  public List<HealthProblem> readinessProblems() {
    List<HealthProblem> problems = reasonsNotToServe();
    return problems.isEmpty() || removed
        ? problems
        : Stream.concat(driver.diskHealth().problem().stream(), problems.stream()).toList();
  }

  private List<HealthProblem> reasonsNotToServe() {
    String diskProblem = driver.persistence().problem();
    if (diskProblem != null) {
      return List.of(Kind.FILES_DELETED.because(diskProblem));
    }
    String reason = noLeaderReason;
    if (reason != null) {
      HealthProblem problem = (removed ? Kind.REMOVED : Kind.NO_LEADER).because(reason);
      return List.of(
          knowsNoCluster(driver, membership)
              ? problem.withRemedy(HealthProblem.NO_CLUSTER_REMEDY)
              : problem);
    }
    if (leaderCutOff) {
      return List.of(
          Kind.LEASE_EXPIRED.because(
              "this node's leader reaches too few followers: another node may lead by now"));
    }
    return driver
        .health()
        .divergence()
        .or(() -> followingProblem().map(Kind.NOT_FOLLOWING::because))
        .stream()
        .toList();
  }

  /** Whether neither a leader nor CLUSTER_URLS has told this node of any other node. */
  static boolean knowsNoCluster(NodeDriver driver, @Nullable Membership membership) {
    return membership == null && driver.identity().clusterUrls().isEmpty();
  }

  private Optional<String> followingProblem() {
    Optional<String> problem = driver.followerProblem();
    if (problem.isPresent()) {
      return problem;
    }
    if (!isCaughtUp()) {
      return Optional.of("catching up with the leader");
    }
    if (lagging) {
      return Optional.of("this node lags: the leader's writes reach it too slowly");
    }
    // A rolling update stops the next node as soon as this one is ready.
    return joining ? Optional.of("this node is a learner, not yet a voter") : Optional.empty();
  }

  @Override
  public CompletionStage<NodeStatus> status() {
    return driver.onLoop(this::currentStatus);
  }

  @Override
  public CompletionStage<Measures> measures() {
    return driver.onLoop(
        () -> new Measures(currentStatus(), driver.persistence().measures(), null));
  }

  private NodeStatus currentStatus() {
    Node core = driver.core();
    Identity identity = driver.identity();
    LeaderInfo leader = leaderUrl().isEmpty() ? null : driver.requests().leader();
    Membership members = leader == null ? null : leader.members();
    return new NodeStatus(
        identity.id(),
        driver.core().zone(),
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
        driver.watches().size(),
        core.arrivals().counts(),
        null,
        null,
        driver.persistence().status(),
        driver.electionStatus(null, null, null, null),
        driver.health().of(this, System.nanoTime()));
  }

  @Override
  public long defaultTimeoutNanos() {
    return driver.writeTimeoutNanos();
  }
}
