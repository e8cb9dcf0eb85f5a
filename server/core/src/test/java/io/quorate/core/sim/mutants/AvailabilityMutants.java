package io.quorate.core.sim.mutants;

import io.quorate.core.sim.checks.InvariantViolation.Invariant;
import io.quorate.mutant.Mutant;
import java.util.List;

/** Mutants of the changing minimum write quorum, of failover, and of stuck writes. */
final class AvailabilityMutants {
  private AvailabilityMutants() {}

  static List<Mutant> all() {
    return List.of(
        Mutant.of(
            "a leader with a full disk keeps leading",
            Invariant.AVAILABLE,
            "Handover.java",
            "case DISK_FULL -> state.disk().isFull();",
            "case DISK_FULL -> false;"),
        Mutant.of(
            "a lower minimum applies before it is committed",
            Invariant.MINIMUM_HOLDS,
            "MinimumQuorum.java",
            "ceiling = Math.max(ceiling, policy.minimum()); checkCeiling();",
            "ceiling = policy.minimum();"),
        Mutant.of(
            "a policy is committed with one follower too few",
            Invariant.MINIMUM_HOLDS,
            "MinimumQuorum.java",
            "followers.storing(policy) >= commitQuorum()",
            "followers.storing(policy) + 1 >= commitQuorum()"),
        Mutant.of(
            "the minimum rises before enough followers have the earlier writes",
            Invariant.MINIMUM_HOLDS,
            "MinimumQuorum.java",
            "return followers.holding(current.version()) >= minimum",
            "return minimum > 0"),
        Mutant.of(
            "a late heartbeat takes back a policy",
            Invariant.MINIMUM_HOLDS,
            "PeerRequestHandler.java",
            "state.storeMembership(withoutStalePolicy(members, heartbeat.leadership()));",
            "state.storeMembership(members);"),
        Mutant.of(
            "a change of the minimum is reported before it is committed",
            Invariant.MINIMUM_HOLDS,
            "QuorumChanger.java",
            "} else if (minimum.isSettled()) {",
            "} else if (minimum.isIssued()) {"),
        Mutant.of(
            "an automatic default is reported before it is committed",
            Invariant.MINIMUM_HOLDS,
            "QuorumChanger.java",
            "} else if (automates) {",
            "} else if (false) {"),
        Mutant.of(
            "a candidate ignores the policies of its voters",
            Invariant.MINIMUM_HOLDS,
            "Electorate.java",
            "reportedPolicy = reportedPolicy.orNewer(theirs.policy());",
            ""),
        Mutant.of(
            "a candidate keeps its own settings",
            Invariant.SETTINGS_INHERITED,
            "Electorate.java",
            "if (reported != null) {",
            "if (false) {"),
        Mutant.of(
            "settings are reported before followers have stored them",
            Invariant.SETTINGS_INHERITED,
            "SettingsChanges.java",
            "return stored &&",
            "return"),
        Mutant.of(
            "settings are reported before the leader has persisted them",
            Invariant.SETTINGS_INHERITED,
            "SettingsChanges.java",
            "&& progress.isPersisted(change.position)",
            ""),
        Mutant.of(
            "settings change without a new policy",
            Invariant.SETTINGS_INHERITED,
            "SettingsChanges.java",
            "minimum.issueWith(settings, nowNanos);",
            "state.storeMembership(members().with(settings));"),
        Mutant.of(
            "the lease quorum ignores a higher minimum",
            Invariant.READ_LEASE,
            "MinimumQuorum.java",
            "ElectionQuorum.blocking(followers.size(), enforced())",
            "ElectionQuorum.blocking(followers.size(), settings.initialMinimum())"),
        Mutant.of(
            "the leader relies on the full lease after requesting a short one",
            Invariant.READ_LEASE,
            "Replicator.java",
            "heartbeats.requestedReadLeaseNanos = heartbeat.requestedReadLeaseNanos();",
            "heartbeats.requestedReadLeaseNanos = heartbeat.settings().readLeaseNanos();"),
        Mutant.of(
            "a lowered minimum never rises again",
            Invariant.AVAILABLE,
            "MinimumQuorum.java",
            "nowNanos + settings.availability().raiseAfterNanos();",
            "Long.MAX_VALUE;"),
        Mutant.of(
            "the automatic default is a majority of the followers",
            Invariant.AVAILABLE,
            "QuorumPolicy.java",
            "Math.max(nodes / 2,",
            "Math.max((nodes - 1) / 2 + 1,"),
        Mutant.of(
            "an election ignores a higher minimum",
            Invariant.AVAILABLE,
            "ElectionSettings.java",
            "? 0 : policy.minimumOr(initialMinimum);",
            "? 0 : Math.min(initialMinimum, policy.minimumOr(initialMinimum));"),
        Mutant.of(
            "no follower takes over from a leader that reaches too few",
            Invariant.AVAILABLE,
            "LeaderMonitor.java",
            "if (!shortOfQuorum ||",
            "if (nowNanos > 0 ||"),
        Mutant.of(
            "a leader without its lease is hidden from a takeover",
            Invariant.AVAILABLE,
            "PeerRequestHandler.java",
            "probe.takeover() && roles.current().isLeader()",
            "nowNanos < 0"),
        Mutant.of(
            "a leader without its quorum keeps requesting leases",
            Invariant.AVAILABLE,
            "QuorumContact.java",
            "shortOfQuorum && !inContact ?",
            "nowNanos < 0 ?"),
        Mutant.of(
            "a membership change does not check that it can win",
            Invariant.LEADER_STABILITY,
            "MembershipChange.java",
            "if (shortfall == null) {",
            "if (!slot.isOccupied()) {"),
        Mutant.of(
            "a stuck write holds back watches for good",
            Invariant.AVAILABLE,
            "WritePath.java",
            "releaser.releaseStuck(context.minimum().enforced(), nowNanos);",
            ""),
        Mutant.of(
            "a visible write keeps its share of the budget",
            Invariant.LIMITS,
            "AppendedWrites.java",
            "order.onVisible(write); budget.add(Account.PENDING, -write.chargedBytes);",
            "order.onVisible(write);"),
        Mutant.of(
            "a busy log counts as a full disk",
            Invariant.RESPONSES,
            "Admission.java",
            "return disk.isFull()",
            "return disk != null"),
        Mutant.of(
            "a stuck write is reported as confirmed",
            Invariant.RESPONSES,
            "FirstResponse.java",
            "write.state() == Write.State.CONFIRMED ?",
            "write.state() != Write.State.PENDING ?"),
        Mutant.of(
            "a response that will be confirmed is evicted",
            Invariant.RESPONSES,
            "FirstResponse.java",
            "write.state() == Write.State.STUCK",
            "true"),
        Mutant.of(
            "stuck responses keep other writes out",
            Invariant.LIVENESS,
            "PendingResponses.java",
            "if (stuck.isEmpty()) {",
            "if (stuck != null) {"),
        Mutant.of(
            "a stuck write is visible on too few followers",
            Invariant.CONFIRMED_IS_A_PREFIX,
            "ConfirmationRule.java",
            "write.acknowledgements() >= minimum &&",
            ""),
        Mutant.of(
            "a stuck write is visible before its leader has persisted it",
            Invariant.CONFIRMED_IS_A_PREFIX,
            "ConfirmationRule.java",
            ">= minimum && isPersisted(write)",
            ">= minimum"),
        Mutant.of(
            "a write is visible without its quorum although its followers stream",
            Invariant.CONFIRMED_IS_A_PREFIX,
            "StuckWriteReleaser.java",
            "!write.hasQuorum() && isOld(write) && (urgent || holdsUp(write));",
            "!write.hasQuorum();"),
        Mutant.of(
            "a retry of a stuck write succeeds without its quorum",
            Invariant.CONFIRMED_IS_HELD,
            "Confirmer.java",
            "return write != null ? write : stuck.covering(version);",
            "return write;"),
        Mutant.of(
            "a write below the minimum does not wait for it",
            Invariant.MINIMUM_HOLDS,
            "ConfirmationRule.java",
            "&& write.hasMinimum()",
            ""),
        Mutant.of(
            "a single node does not wait for its log",
            Invariant.PERSISTED_FIRST,
            "AppendedWrites.java",
            "request.skipsLog());",
            "request.skipsLog() || state.membership().others().isEmpty());"),
        Mutant.of(
            "a condition sees an expired value",
            Invariant.EXPIRY,
            "Proposer.java",
            "refusal = expirer.deleteBeforeConditions(resolved, nowNanos);",
            ""),
        Mutant.of(
            "a leader that is cut off does not notice",
            Invariant.AVAILABLE,
            "RoleManager.java",
            "leading.isServing() && leading.leader().contact().hasQuorumContact(nowNanos)",
            "leading.isServing()"),
        new Mutant(
            "a closed connection ends the lease",
            Invariant.READ_LEASE.name(),
            List.of(
                new Mutant.Edit(
                    "PeerMessages.java",
                    "roles.onLeaderDisconnected();",
                    "roles.onLeaderDisconnected(); follower.endReadLease();"),
                new Mutant.Edit(
                    "ElectionTimer.java", "Math.min(deadlineNanos, readLeaseEndNanos)", "0"),
                new Mutant.Edit(
                    "Follower.java",
                    "public void stopFollowing() {",
                    "public void endReadLease() { readLease.end(0); } public void stopFollowing() {"))));
  }
}
