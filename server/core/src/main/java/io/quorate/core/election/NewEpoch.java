package io.quorate.core.election;

import io.quorate.core.data.ClusterSettings;
import io.quorate.core.data.EpochState;
import io.quorate.core.data.Invariants;
import io.quorate.core.data.Leadership;
import io.quorate.core.data.Membership;
import io.quorate.core.data.QuorumPolicy;
import io.quorate.core.data.SettingsOverride;
import io.quorate.core.state.NodeState;
import io.quorate.core.view.ElectionCause;
import org.jspecify.annotations.Nullable;

/**
 * The epoch that a candidate has the votes for: its first version, members, policy and settings.
 */
final class NewEpoch {

  private final ElectionSettings settings;
  private final NodeState state;
  private final Membership members;
  private final Electorate electorate;
  private final Leadership leadership;
  private final boolean newCluster;
  private final boolean withoutQuorum;

  /** The newest quorum policy among the voters, under which their votes were enough. */
  private final QuorumPolicy policy;

  /** The newest settings among those voters. */
  private final ClusterSettings inherited;

  NewEpoch(
      ElectionSettings settings,
      NodeState state,
      Membership members,
      Electorate electorate,
      Leadership leadership,
      boolean newCluster,
      boolean withoutQuorum) {
    this.settings = settings;
    this.state = state;
    this.members = members;
    this.electorate = electorate;
    this.leadership = leadership;
    this.newCluster = newCluster;
    this.withoutQuorum = withoutQuorum;
    this.policy = electorate.policy();
    this.inherited = electorate.clusterSettings();
  }

  boolean isWithoutQuorum() {
    return withoutQuorum;
  }

  /**
   * Enters the epoch, once the pull is done.
   *
   * @param override the configured settings that replace the inherited ones
   * @param ignoredReadLease whether a node has voted while a leader may have held its read lease
   */
  void enter(StatePull pull, @Nullable SettingsOverride override, boolean ignoredReadLease) {
    Invariants.check(
        pull.isDone(), "a candidate has its voters' writes before it enters its epoch");
    Membership led = nextMembership().with(inherited).with(nextPolicy());
    boolean unclean =
        withoutQuorum
            || ignoredReadLease
            || !settings.durable()
            || (state.epochState().unclean() && !newCluster);
    state.clusterIdentity().propose(leadership.epoch(), leadership.id());
    state.enterEpoch(
        new EpochState(leadership, startVersion(pull), true, unclean, pull.ancestors()));
    state.storeMembership(override == null ? led : override.applyTo(led));
  }

  private Membership nextMembership() {
    if (settings.cause() == ElectionCause.MEMBERSHIP_CHANGE || electorate.membersEpoch() > 0) {
      // A forced election settles the change, because the outgoing voters may be gone for good.
      return (withoutQuorum ? members.leaveJoint() : members).atEpoch(leadership.epoch());
    }
    Membership stored = state.membership();
    return stored == null || settings.cause() == ElectionCause.ADDRESS_CHANGE ? members : stored;
  }

  /** The newest policy among the voters, issued again in the new epoch. */
  private QuorumPolicy nextPolicy() {

    if (!policy.isSet()) {
      boolean isNew = newCluster || state.clusterIdentity().get().isFreshlyRestored();
      return isNew && !electorate.isAlone() ? settings.firstPolicy(leadership.epoch()) : policy;
    }
    // After a forced election, too few followers may be left for an automatic minimum.
    boolean starved = withoutQuorum && policy.mode() != QuorumPolicy.Mode.FIXED;
    return policy.next(leadership.epoch(), starved ? 1 : policy.minimum(), policy.mode());
  }

  /**
   * An epoch begins above every version that the election has seen, including those of writes that
   * it drops. Otherwise a key's version could go back. Only a cluster's first leadership begins at
   * 0, and only its followers may enter it empty.
   */
  private long startVersion(StatePull pull) {
    return newCluster
        ? 0
        : Math.max(1, Math.max(electorate.newestVersion(), pull.highestVersion()));
  }
}
