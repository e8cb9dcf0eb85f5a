package io.quorate.core.sim;

import io.quorate.core.data.ClusterSettings;
import io.quorate.core.data.QuorumPolicy;
import io.quorate.core.data.Revision;
import io.quorate.core.membership.QuorumChange;
import io.quorate.core.quorum.MinimumQuorum;
import io.quorate.core.sim.InvariantViolation.Invariant;
import java.util.HashMap;
import java.util.IntSummaryStatistics;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Bounds the default quorum of each leadership by the plan and the operator's requests. A leader
 * may show a larger write early for the sake of default writes, so it must not decide what those
 * are.
 */
final class DefaultQuorums {

  private final SimWorld world;

  /** The quorum of each change of the settings, by {@link SettingsCheck#idOf}. */
  private final Map<Revision, Integer> requested = new HashMap<>();

  /** The latest change that has reached each leadership. */
  private final Map<Ledger, Revision> latest = new HashMap<>();

  /** For each leadership, the quorums that changes have replaced. */
  private final Map<Ledger, IntSummaryStatistics> replaced = new HashMap<>();

  private boolean mayHaveBeenAutomatic;
  private boolean mayHaveHadAutomaticMinimum;

  DefaultQuorums(SimWorld world) {
    this.world = world;
    this.mayHaveBeenAutomatic = world.plan.availability().automaticDefault();
    this.mayHaveHadAutomaticMinimum = world.plan.availability().automaticMinimum();
    requested.put(Revision.NONE, world.plan.defaultQuorum());
  }

  /**
   * @param ledger of the node that gets the request; null if it leads no epoch
   */
  void onRequested(ClusterSettings settings, @Nullable Ledger ledger) {
    requested.put(SettingsCheck.idOf(settings), settings.writeQuorum());
    if (ledger != null) {
      replacedIn(ledger).accept(lowest(ledger));
      latest.put(ledger, SettingsCheck.idOf(settings));
    }
  }

  void onRequested(QuorumChange change) {
    mayHaveBeenAutomatic |= Boolean.TRUE.equals(change.automaticDefault());
    mayHaveHadAutomaticMinimum |= Objects.equals(change.minimum(), MinimumQuorum.AUTOMATIC);
  }

  /** As {@link #lowest}, at any time of the leadership so far. */
  int lowestSoFar(Ledger ledger) {
    return Math.min(lowest(ledger), replacedIn(ledger).getMin());
  }

  /** The highest quorum that a change has replaced in this leadership; negative if none has. */
  int highestReplaced(Ledger ledger) {
    return replacedIn(ledger).getMax();
  }

  private IntSummaryStatistics replacedIn(Ledger ledger) {
    return replaced.computeIfAbsent(ledger, first -> new IntSummaryStatistics());
  }

  /** The fewest followers that a default write of this leadership can need. */
  int lowest(Ledger ledger) {
    QuorumPolicy policy = ledger.policy;
    int quorum =
        policy.automaticDefault() && mayHaveBeenAutomatic
            ? ledger.members.config().size() / 2
            : lowestStored(ledger);
    boolean isFixed = !mayHaveHadAutomaticMinimum || policy.mode() == QuorumPolicy.Mode.FIXED;
    boolean isRaised = quorum > 0 && isFixed;
    return isRaised ? Math.max(quorum, policy.minimumOr(world.plan.initialMinimum())) : quorum;
  }

  /**
   * A number that was automatic stays when the operator fixes it, and one that was a majority
   * follows each membership change.
   */
  private int lowestStored(Ledger ledger) {
    Revision id = latest.getOrDefault(ledger, SettingsCheck.idOf(ledger.members.settings()));
    Integer quorum = requested.get(id);
    if (quorum == null) {
      throw new InvariantViolation(
          Invariant.SETTINGS_INHERITED, "nobody has requested " + ledger.members.settings());
    }
    IntSummaryStatistics sizes =
        world.oracle.ledgers().stream()
            .mapToInt(each -> each.members.config().size())
            .summaryStatistics();
    int fewestFollowers = sizes.getMin() - 1;
    int lowest = Math.min(quorum, fewestFollowers);
    if (sizes.getMin() != sizes.getMax()) {
      lowest = Math.min(lowest, fewestFollowers / 2 + 1);
    }
    return mayHaveBeenAutomatic ? Math.min(lowest, sizes.getMin() / 2) : lowest;
  }
}
