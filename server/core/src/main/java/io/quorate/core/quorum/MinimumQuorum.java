package io.quorate.core.quorum;

import io.quorate.core.data.ClusterSettings;
import io.quorate.core.data.Invariants;
import io.quorate.core.data.Membership;
import io.quorate.core.data.QuorumChange;
import io.quorate.core.data.QuorumPolicy;
import io.quorate.core.data.QuorumPolicy.Mode;
import io.quorate.core.handle.MinimumHandle;
import io.quorate.core.replicate.Followers;
import io.quorate.core.replicate.LeaderSettings;
import io.quorate.core.state.ElectionQuorum;
import io.quorate.core.state.NodeState;
import io.quorate.core.state.ServingState;
import java.util.Arrays;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A leader's minimum write quorum, which may change within its epoch.
 *
 * <p>The higher the minimum, the fewer votes an election needs. So writes and read leases must
 * satisfy the highest minimum that any candidate could still use. A policy is <em>committed</em>
 * once every majority includes a node that has stored it. No candidate uses an older one from then
 * on, because each takes the newest among its voters.
 *
 * <pre>
 * lower:  issue the policy -> committed -> confirm with smaller quorums
 * raise:  enforce it for new writes -> enough followers have all writes and gave read leases
 *         -> issue the policy
 * </pre>
 */
public final class MinimumQuorum implements MinimumHandle {
  /**
   * A raise whose policy is not issued yet.
   *
   * @param version the last version that may have been assigned with a smaller quorum
   * @param readLeaseUntilNanos until when readers may rely on the read leases of fewer followers
   */
  private record Raise(int minimum, long version, long readLeaseUntilNanos) {}

  private final NodeState state;
  private final LeaderProgress progress;
  private final Followers followers;
  private final LeaderSettings settings;

  /** The minimum that an operator chose, or {@link QuorumChange#AUTOMATIC}. */
  private int fixed;

  /** The automatic minimum while no write requests less. */
  private int target;

  /** For each quorum below {@link #target}: until when the minimum must allow it. */
  private final long[] neededUntilNanos = new long[Membership.MAX_FOLLOWERS + 1];

  /** The newest policy of this epoch that is committed. */
  private QuorumPolicy committed = QuorumPolicy.NONE;

  /**
   * The highest minimum that a candidate could use: of the committed policy, or of one issued
   * since.
   */
  private int ceiling;

  /**
   * The latest policy is persisted on this node once its log is persisted through this position.
   */
  private long issuedPosition;

  private @Nullable Raise raise;

  public MinimumQuorum(
      NodeState state,
      LeaderProgress progress,
      Followers followers,
      LeaderSettings settings,
      long nowNanos) {
    this.state = state;
    this.progress = progress;
    this.followers = followers;
    this.settings = settings;
    QuorumPolicy policy = state.policy();
    this.ceiling = issued();
    this.fixed = policy.mode() == Mode.FIXED ? ceiling : QuorumChange.AUTOMATIC;
    this.target = automaticMinimum();
    Arrays.fill(neededUntilNanos, Long.MIN_VALUE);
    if (policy.mode() == Mode.LOWERED) {
      recordNeeded(ceiling, nowNanos);
    }
    if (settings.forced()) {
      committed = policy; // too few nodes are left to commit it
    }
  }

  /** The minimum of the latest policy, which this node would use as a candidate. */
  int issued() {
    return state.policy().minimumOr(settings.initialMinimum());
  }

  /** The minimum that writes and read leases must satisfy now. */
  public int enforced() {
    return raise == null ? ceiling : Math.max(ceiling, raise.minimum());
  }

  /** The minimum that an operator chose, or {@link QuorumChange#AUTOMATIC}. */
  @Override
  public int fixed() {
    return fixed;
  }

  /** The quorum of a write that specifies none. */
  @Override
  public int defaultQuorum() {
    Membership members = state.membership();
    int stored = members == null ? 0 : members.writeQuorum();
    return stored == 0 ? 0 : Math.max(stored, fixed);
  }

  /** How many followers must store a policy to commit it. */
  public int commitQuorum() {
    return ElectionQuorum.blockingAnyMajority(followers.size());
  }

  /**
   * Whether this leader may serve. Until it has committed a policy, a candidate could find a higher
   * minimum that an earlier leader issued and never committed.
   */
  public boolean allowsServing() {
    return committed.isSet() || !state.policy().isSet();
  }

  public ServingState awaitingPolicy() {
    return new ServingState.AwaitingPolicy(followers.storing(state.policy()), commitQuorum());
  }

  /** Whether the latest choice is committed, and no raise is in progress. */
  public boolean isSettled() {
    return raise == null && isIssued() && committed.equals(state.policy());
  }

  /** Whether the latest policy reflects the operator's choice. */
  public boolean isIssued() {
    boolean isFixed = state.policy().mode() == Mode.FIXED;
    return fixed == QuorumChange.AUTOMATIC ? !isFixed : isFixed && issued() == fixed;
  }

  /**
   * Changes the minimum to this one, or to {@link QuorumChange#AUTOMATIC}. All nodes must support
   * policies.
   */
  public void choose(int minimum, long nowNanos) {
    if (!state.policy().isSet()) {
      issue(issued(), Mode.FIXED, nowNanos);
    }
    fixed = minimum;
    advance(nowNanos);
  }

  /** Ends the period for which writes with a small quorum keep an automatic minimum low. */
  public void forgetSmallQuorums() {
    Arrays.fill(neededUntilNanos, Long.MIN_VALUE);
  }

  /**
   * Sets whether the default quorum follows the number of nodes. All nodes must support policies.
   */
  public void setAutomaticDefault(boolean automatic, long nowNanos) {
    QuorumPolicy policy = state.policy();
    store(policy.withAutomaticDefault(automatic).next(epoch(), issued(), policy.mode()), nowNanos);
  }

  /** Lowers an automatic minimum for an accepted write with this quorum, or keeps it low. */
  public void lowerFor(int writeQuorum, long nowNanos) {
    if (fixed == QuorumChange.AUTOMATIC && writeQuorum > 0 && writeQuorum < target) {
      recordNeeded(writeQuorum, nowNanos);
      if (writeQuorum < enforced()) {
        advance(nowNanos);
      }
    }
  }

  /**
   * How many followers it takes to confirm a new write with this quorum, unless a lower minimum is
   * committed.
   */
  public int followersNeededFor(int writeQuorum) {
    return writeQuorum == 0 ? 0 : Math.max(writeQuorum, ceiling);
  }

  /**
   * The quorum of a write that the leader makes on behalf of an earlier one: that write's quorum as
   * far as followers are streaming, and at least the minimum.
   */
  public int reachableQuorum(int wanted) {
    int reachable = Math.min(wanted, followers.streaming());
    return Math.min(Math.max(reachable, Math.max(enforced(), fixed)), followers.size());
  }

  private void recordNeeded(int writeQuorum, long nowNanos) {
    neededUntilNanos[writeQuorum] = nowNanos + settings.availability().raiseAfterNanos();
  }

  /** Commits the latest policy, and takes the next step towards the wanted minimum. */
  public void advance(long nowNanos) {
    QuorumPolicy policy = state.policy();
    if (!policy.equals(committed)
        && progress.isPersisted(issuedPosition)
        && followers.storing(policy) >= commitQuorum()) {
      Invariants.check(policy.isNewerThan(committed), "policies are committed in order");
      committed = policy;
      ceiling = policy.minimum();
    }
    // A leader that finds no policy issues none. So the first one keeps the configured minimum
    // until it is committed.
    if (!committed.isSet() || !progress.isServing()) {
      return;
    }
    target = automaticMinimum();
    int wanted = wantedMinimum(nowNanos);
    Mode mode =
        fixed != QuorumChange.AUTOMATIC
            ? Mode.FIXED
            : wanted < target ? Mode.LOWERED : Mode.AUTOMATIC;
    if (wanted <= policy.minimum() || isReadyToRaise(wanted, nowNanos)) {
      raise = null;
      if (wanted != policy.minimum() || mode != policy.mode()) {
        issue(wanted, mode, nowNanos);
      }
    } else if (mode != Mode.FIXED && mode != policy.mode()) {
      issue(policy.minimum(), mode, nowNanos);
    }
  }

  /**
   * As many followers as may fail while a majority of the nodes is left, but no more than the
   * default quorum.
   */
  private int automaticMinimum() {
    int tolerated = followers.size() / 2;
    return Math.max(1, defaultQuorum() == 0 ? tolerated : Math.min(tolerated, defaultQuorum()));
  }

  private int wantedMinimum(long nowNanos) {
    if (fixed != QuorumChange.AUTOMATIC) {
      return fixed;
    }
    int quorum = 1;
    while (quorum < target && neededUntilNanos[quorum] < nowNanos) {
      quorum++;
    }
    // Above half of the followers, the minimum has no effect on the election quorum.
    int kept = Math.min(issued(), followers.size() / 2);
    return quorum < kept && !couldElectWith(quorum, nowNanos) ? kept : quorum;
  }

  /** Whether the nodes that are up could elect a leader under this minimum. */
  private boolean couldElectWith(int minimum, long nowNanos) {
    return followers.ableToVote(nowNanos) + 1 >= ElectionQuorum.needed(followers.size(), minimum);
  }

  /** Begins, continues or abandons a raise, and returns whether its policy may be issued. */
  private boolean isReadyToRaise(int minimum, long nowNanos) {
    Raise current = raise;
    if (current == null || current.minimum() != minimum) {
      raise = null;
      if (followers.streaming() >= minimum) {
        raise =
            new Raise(
                minimum,
                state.history().backlog().last(),
                followers.readLeaseUntilNanos(readLeaseQuorum()));
        followers.requestHeartbeats(nowNanos);
      }
      return false;
    }
    if (Long.bitCount(followers.worthWaitingForMask(Followers.NO_TIMEOUT, nowNanos)) < minimum) {
      raise = null;
      return false;
    }
    return followers.holding(current.version()) >= minimum
        && followers.readLeaseUntilNanos(readLeaseQuorum()) >= current.readLeaseUntilNanos();
  }

  /**
   * How many followers' read leases it takes to block every election. The leader itself does not
   * vote while it leads.
   */
  int readLeaseQuorum() {
    return settings.readLeaseNanos() == 0
        ? 0
        : ElectionQuorum.blocking(followers.size(), enforced());
  }

  /** Issues the policy again with these settings, or the cluster's first policy. */
  void issueWith(ClusterSettings inherited, long nowNanos) {
    QuorumPolicy next = state.policy().next(epoch(), issued(), state.policy().mode());
    store(Objects.requireNonNull(state.membership()).with(inherited).with(next), nowNanos);
  }

  private void issue(int minimum, Mode mode, long nowNanos) {
    store(state.policy().next(epoch(), minimum, mode), nowNanos);
  }

  private void store(QuorumPolicy policy, long nowNanos) {
    store(Objects.requireNonNull(state.membership()).with(policy), nowNanos);
  }

  private void store(Membership members, long nowNanos) {
    QuorumPolicy policy = members.policy();
    Invariants.check(policy.isNewerThan(state.policy()), "an issued policy supersedes the last");
    state.storeMembership(members);
    issuedPosition = state.disk().position();
    ceiling = Math.max(ceiling, policy.minimum());
    checkCeiling();
    followers.requestHeartbeats(nowNanos);
  }

  private void checkCeiling() {
    Invariants.check(
        ceiling >= issued() && ceiling >= committed.minimum(),
        "the enforced minimum covers every policy that a candidate could use");
  }

  private long epoch() {
    return state.epochState().leadership().epoch();
  }
}
