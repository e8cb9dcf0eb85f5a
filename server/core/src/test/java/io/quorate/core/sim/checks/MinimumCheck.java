package io.quorate.core.sim.checks;

import io.quorate.core.data.QuorumChange;
import io.quorate.core.data.QuorumPolicy;
import io.quorate.core.sim.checks.InvariantViolation.Invariant;
import io.quorate.core.sim.world.SimEvent;
import io.quorate.core.sim.world.SimNode;
import io.quorate.core.sim.world.SimWorld;
import io.quorate.core.view.ClusterChangeOutcome;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;

/**
 * Checks that no election can assume a higher minimum write quorum than the writes satisfy. What an
 * election could assume is derived from the nodes' disks alone.
 */
public final class MinimumCheck {
  private final SimWorld world;

  /** The highest minimum that the operator has requested. */
  private int highestRequested;

  MinimumCheck(SimWorld world) {
    this.world = world;
  }

  public void onRequested(QuorumChange change) {
    highestRequested = Math.max(highestRequested, Objects.requireNonNullElse(change.minimum(), 0));
  }

  /** No leader can enforce more than this. An automatic minimum rises to half of the nodes. */
  public int highestPossible() {
    return Math.max(
        Math.max(world.plan.initialMinimum(), highestRequested), world.plan.totalNodes() / 2);
  }

  /**
   * The highest minimum, of this leadership or an earlier one, with which some set of intact voters
   * could elect a leader. A forced promotion without a quorum cannot replace the policies of
   * earlier epochs, so only its own count. Not promised: "The missing nodes may have a leader of
   * their own".
   */
  int usableMinimum(Ledger ledger) {
    if (!world.plan.durable()) {
      return 1;
    }
    List<QuorumPolicy> stored = storedPolicies(ledger);
    long oldestEpoch = ledger.ballot.isWithoutQuorum() ? ledger.leadership.epoch() : 0;
    int usable = 1;
    for (QuorumPolicy policy : stored) {
      int adopters = 0;
      for (QuorumPolicy other : stored) {
        adopters += other.isNewerThan(policy) ? 0 : 1;
      }
      if (policy.epoch() >= oldestEpoch
          && policy.epoch() <= ledger.leadership.epoch()
          && adopters >= world.plan.votesNeeded(ledger.members.config().size(), policy)) {
        usable = Math.max(usable, policy.minimumOr(world.plan.initialMinimum()));
      }
    }
    return usable;
  }

  private List<QuorumPolicy> storedPolicies(Ledger ledger) {
    List<QuorumPolicy> stored = new ArrayList<>();
    for (SimNode node : world.nodes) {
      NodeMonitor monitor = node.monitorOrNull();
      if (monitor != null
          && monitor.mustBeDurablyIntact()
          && !monitor.durableState().isUninitialised()
          && node.isIn(ledger.members, ledger.members.config().incoming())) {
        stored.add(monitor.durableState().policy());
      }
    }
    return stored;
  }

  /** Checks that enough followers have held a write that its leader has just confirmed. */
  void onConfirmed(ClientWrite write) {
    Ledger ledger = write.ledger;
    if (write.required == 0) {
      return;
    }
    int holders = followersThatHeld(write);
    ledger.smallestQuorum = Math.min(ledger.smallestQuorum, holders);
    if (holders < ledger.members.config().size() - 1 && holders < usableMinimum(ledger)) {
      throw new InvariantViolation(
          Invariant.MINIMUM_HOLDS,
          write
              + " is on "
              + holders
              + " followers, and voters have stored "
              + storedPolicies(ledger));
    }
  }

  /** Includes followers that have lost their disks since, because those do not vote. */
  private static int followersThatHeld(ClientWrite write) {
    Ledger ledger = write.ledger;
    return (int)
        ledger.processes.stream()
            .filter(process -> process.node != ledger.leader.index && ledger.isVoter(process))
            .filter(
                process ->
                    process.coversAll(write)
                        || ledger.persistedThrough[process.node] >= write.revision.version())
            .map(process -> process.node)
            .distinct()
            .count();
  }

  /**
   * Checks that an election did not assume more than the writes of the last serving leadership
   * satisfy.
   */
  void onBegin(Ledger begun, Collection<Ledger> others) {
    Ledger last =
        others.stream()
            .filter(other -> other.served && LeadershipCheck.isEarlier(other, begun))
            .max(Comparator.comparingLong(other -> other.leadership.epoch()))
            .orElse(null);
    if (last != null
        && last.sharesBranchWith(begun)
        && hasNewestPolicy(last)
        && begun.policy.minimum() > last.smallestQuorum) {
      throw new InvariantViolation(
          Invariant.MINIMUM_HOLDS,
          begun.leadership
              + " began with "
              + begun.policy
              + " after a write with w="
              + last.smallestQuorum);
    }
  }

  /** Whether no candidate can take its policy from another branch than this leadership's. */
  private static boolean hasNewestPolicy(Ledger served) {
    return !hasForcedPolicy(served)
        && !served.hasRival()
        && (served.policy.isSet() || !served.mayHaveLostWrites());
  }

  /** Whether the policy is still the one that a forced promotion set without a quorum. */
  private static boolean hasForcedPolicy(Ledger ledger) {
    return ledger.ballot.isWithoutQuorum() && ledger.policy.equals(ledger.members.policy());
  }

  /** Checks a leadership that starts serving: no majority may be unaware of its policy. */
  void onServing(Ledger ledger) {
    long unaware =
        storedPolicies(ledger).stream().filter(ledger.members.policy()::isNewerThan).count();
    if (!ledger.ballot.isWithoutQuorum() && unaware > ledger.members.config().size() / 2) {
      throw new InvariantViolation(
          Invariant.MINIMUM_HOLDS,
          ledger.leadership + " serves, and voters have stored " + storedPolicies(ledger));
    }
  }

  /**
   * Runs after each step of a leader. A higher minimum needs that many followers with all earlier
   * writes.
   */
  void observe(SimNode leader, Ledger ledger) {
    QuorumPolicy policy = leader.node().state().policy();
    int before = ledger.policy.minimumOr(world.plan.initialMinimum());
    int minimum = policy.minimumOr(world.plan.initialMinimum());
    if (!policy.equals(ledger.policy)) {
      world.oracle.defaults.beforeChange(ledger);
    }
    ledger.policy = policy;
    if (minimum != before) {
      world.trace(() -> leader + " issues " + policy);
      world.events.record(minimum > before ? SimEvent.MINIMUM_RAISED : SimEvent.MINIMUM_LOWERED);
    }
    if (minimum > before) {
      requireHolders(ledger, minimum);
      ledger.smallestQuorum = Integer.MAX_VALUE;
    }
  }

  private void requireHolders(Ledger ledger, int minimum) {
    long version = ledger.appended();
    while (version > ledger.base
        && (ledger.get(version).required == 0 || ledger.get(version).required >= minimum)) {
      version--;
    }
    int holders = 0;
    for (SimNode node : world.nodes) {
      boolean isFollower =
          node != ledger.leader && node.isIn(ledger.members, ledger.members.config().incoming());
      holders += isFollower && ledger.persistedThrough[node.index] >= version ? 1 : 0;
    }
    if (holders < minimum) {
      throw new InvariantViolation(
          Invariant.MINIMUM_HOLDS,
          "raised to " + minimum + ", and " + holders + " followers have version " + version);
    }
  }

  /**
   * Checks the outcome of an operator's request. After a success, no majority may be unaware of the
   * new minimum, or that the default has become automatic.
   */
  public void onChanged(SimNode leader, QuorumChange change, ClusterChangeOutcome outcome) {
    world.events.record(
        switch (outcome.kind()) {
          case DONE -> SimEvent.MINIMUM_CHANGED;
          case REFUSED -> SimEvent.MINIMUM_REFUSED;
          case UNKNOWN -> SimEvent.MINIMUM_UNCERTAIN;
        });
    Ledger ledger = world.oracle.ledgerOf(leader);
    if (outcome.kind() != ClusterChangeOutcome.Kind.DONE
        || ledger == null
        || hasForcedPolicy(ledger)) {
      return;
    }
    Integer minimum = change.minimum();
    if (minimum != null && minimum != QuorumChange.AUTOMATIC) {
      requireSettled(
          ledger, change, policy -> policy.minimumOr(world.plan.initialMinimum()) == minimum);
    }
    if (Boolean.TRUE.equals(change.automaticDefault())) {
      requireSettled(ledger, change, QuorumPolicy::automaticDefault);
    }
  }

  private void requireSettled(
      Ledger ledger, QuorumChange change, Predicate<QuorumPolicy> reflectsChange) {
    long unaware =
        storedPolicies(ledger).stream()
            .filter(
                policy ->
                    policy.epoch() <= ledger.leadership.epoch() && !reflectsChange.test(policy))
            .count();
    if (unaware > ledger.members.config().size() / 2) {
      throw new InvariantViolation(
          Invariant.MINIMUM_HOLDS, change + " is reported as settled: " + storedPolicies(ledger));
    }
  }
}
