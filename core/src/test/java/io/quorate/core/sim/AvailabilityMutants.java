package io.quorate.core.sim;

import io.quorate.core.sim.InvariantViolation.Invariant;
import io.quorate.mutant.Mutant;
import java.util.List;

/** Mutants of the changing minimum write quorum, of failover, and of stuck writes. */
final class AvailabilityMutants {
  private AvailabilityMutants() {}

  static List<Mutant> all() {
    return List.of(
        Mutant.of(
            "a lower minimum applies before it is committed",
            Invariant.MINIMUM_HOLDS,
            "MinimumQuorum.java",
            "ceiling = Math.max(ceiling, policy.minimum());",
            "ceiling = policy.minimum();"),
        Mutant.of(
            "a policy is committed with one follower too few",
            Invariant.MINIMUM_HOLDS,
            "MinimumQuorum.java",
            "followers.storing(policy) >= commitQuorum()",
            "followers.storing(policy) + 1 >= commitQuorum()"),
        Mutant.of(
            "a policy is committed before the leader has persisted it",
            Invariant.MINIMUM_HOLDS,
            "MinimumQuorum.java",
            "&& writes.isPersisted(issuedPosition)",
            ""),
        Mutant.of(
            "the minimum rises before enough followers have the earlier writes",
            Invariant.MINIMUM_HOLDS,
            "MinimumQuorum.java",
            "return followers.holding(current.version()) >= minimum",
            "return minimum > 0"),
        Mutant.of(
            "smaller quorums are accepted while the minimum rises",
            Invariant.MINIMUM_HOLDS,
            "MinimumQuorum.java",
            "return raise == null ? ceiling : Math.max(ceiling, raise.minimum());",
            "return ceiling;"),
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
            "reportedPolicy = reportedPolicy.orNewer(theirs);",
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
            "&& writes.isPersisted(change.position)",
            ""),
        Mutant.of(
            "settings change without a new policy",
            Invariant.SETTINGS_INHERITED,
            "SettingsChanges.java",
            "minimum.issueWith(settings, nowNanos);",
            "state.storeMembership(members().with(settings));"),
        Mutant.of(
            "the lease quorum ignores a higher minimum",
            Invariant.LEASE,
            "MinimumQuorum.java",
            "ElectionQuorum.blocking(followers.size(), enforced())",
            "ElectionQuorum.blocking(followers.size(), settings.initialMinimum())"),
        Mutant.of(
            "the leader relies on the full lease after requesting a short one",
            Invariant.LEASE,
            "Replicator.java",
            "follower.requestedLeaseNanos = heartbeat.requestedLeaseNanos();",
            "follower.requestedLeaseNanos = heartbeat.leaseNanos();"),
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
            "request.health().shortOfQuorum() && roles.current().isLeader()",
            "nowNanos < 0"),
        Mutant.of(
            "a leader without its quorum keeps requesting leases",
            Invariant.AVAILABLE,
            "QuorumContact.java",
            "shortOfQuorum && !inContact ?",
            "nowNanos < 0 ?"),
        Mutant.of(
            "a follower takes over although it reaches too few itself",
            Invariant.LEADER_STABILITY,
            "PreVote.java",
            "&& (!isTakeover() || electorate.canTakeOver())",
            ""),
        Mutant.of(
            "a membership change does not check that it can win",
            Invariant.LEADER_STABILITY,
            "MembershipChange.java",
            "if (shortfall == null) {",
            "if (!slot.isOccupied()) {"),
        Mutant.of(
            "a stuck write holds back watches for good",
            Invariant.AVAILABLE,
            "Leader.java",
            "writes.releaseStuck(followers.streamingMask(), minimum.enforced());",
            ""),
        Mutant.of(
            "a stuck write is visible on too few followers",
            Invariant.CONFIRMED_IS_A_PREFIX,
            "AppendedWrites.java",
            "&& write.acknowledgements() >= minimum",
            ""),
        Mutant.of(
            "a stuck write is visible before its leader has persisted it",
            Invariant.CONFIRMED_IS_A_PREFIX,
            "AppendedWrites.java",
            ">= minimum && write.isPersisted(persistedPosition)",
            ">= minimum"),
        Mutant.of(
            "a write is visible without its quorum before it has timed out",
            Invariant.CONFIRMED_IS_A_PREFIX,
            "AppendedWrites.java",
            "boolean stuck = write.isOverdue() &&",
            "boolean stuck ="),
        Mutant.of(
            "a retry of a stuck write succeeds without its quorum",
            Invariant.CONFIRMED_IS_HELD,
            "AppendedWrites.java",
            "underReplicated.add(write);",
            ""),
        Mutant.of(
            "an expiry waits for failed followers",
            Invariant.AVAILABLE,
            "Expirer.java",
            "Math.min(value.required(), followers.streaming());",
            "value.required();"),
        Mutant.of(
            "a write below the minimum does not wait for it",
            Invariant.MINIMUM_HOLDS,
            "AppendedWrites.java",
            "&& write.hasMinimum()",
            ""),
        Mutant.of(
            "a single node does not wait for its log",
            Invariant.PERSISTED_FIRST,
            "AppendedWrites.java",
            "request.skipsLog());",
            "request.skipsLog() || voterMask == 0);"),
        Mutant.of(
            "a condition sees an expired value",
            Invariant.EXPIRY,
            "Leader.java",
            "refusal = expirer.deleteBeforeConditions(resolved, nowNanos);",
            ""),
        Mutant.of(
            "a leader that is cut off does not notice",
            Invariant.AVAILABLE,
            "RoleManager.java",
            "leading.isServing() && leading.leader().hasQuorumContact(nowNanos)",
            "leading.isServing()"),
        new Mutant(
            "a closed connection ends the lease",
            Invariant.LEASE.name(),
            List.of(
                new Mutant.Edit(
                    "Node.java",
                    "roles.onLeaderDisconnected();",
                    "roles.onLeaderDisconnected(); follower.endLease();"),
                new Mutant.Edit(
                    "ElectionTimer.java", "Math.min(deadlineNanos, leaseEndNanos)", "0"),
                new Mutant.Edit(
                    "Follower.java",
                    "public void stopFollowing() {",
                    "public void endLease() { lease.end(0); } public void stopFollowing() {"))));
  }
}
