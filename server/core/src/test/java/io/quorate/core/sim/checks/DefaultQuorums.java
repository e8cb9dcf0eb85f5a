package io.quorate.core.sim.checks;

import io.quorate.core.data.ClusterSettings;
import io.quorate.core.data.QuorumChange;
import io.quorate.core.data.QuorumPolicy;
import io.quorate.core.data.Revision;
import io.quorate.core.sim.checks.InvariantViolation.Invariant;
import io.quorate.core.sim.world.SimWorld;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Bounds the default quorum of each leadership by the plan and the operator's requests. A leader
 * may show a larger write early for the sake of default writes, so it must not decide what those
 * are.
 */
public final class DefaultQuorums {

  /**
   * A quorum that a change has replaced, and the leader's time and newest version at that moment.
   */
  private record Replaced(Ledger ledger, int quorum, long nanos, long version) {}

  private final SimWorld world;

  /** The quorum of each change of the settings, by {@link SettingsCheck#idOf}. */
  private final Map<Revision, Integer> requested = new HashMap<>();

  /** The latest change that has reached each leadership. */
  private final Map<Ledger, Revision> latest = new HashMap<>();

  private final List<Replaced> replaced = new ArrayList<>();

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
      beforeChange(ledger);
      latest.put(ledger, SettingsCheck.idOf(settings));
    }
  }

  /** The leadership is about to get other settings, or another policy. */
  void beforeChange(Ledger ledger) {
    replaced.add(new Replaced(ledger, lowest(ledger), ledger.leader.nowNanos(), ledger.appended()));
  }

  public void onRequested(QuorumChange change) {
    mayHaveBeenAutomatic |= Boolean.TRUE.equals(change.automaticDefault());
    mayHaveHadAutomaticMinimum |= Objects.equals(change.minimum(), QuorumChange.AUTOMATIC);
  }

  /** As {@link #lowest}, at any time since this one on the leader's clock. */
  public int lowestSince(Ledger ledger, long nanos) {
    return replaced.stream()
        .filter(each -> each.ledger() == ledger && each.nanos() >= nanos)
        .map(Replaced::quorum)
        .reduce(lowest(ledger), Math::min);
  }

  /** Whether the write needed no more than a default write did, at some time since its append. */
  boolean wasWithinDefault(ClientWrite write) {
    if (write.zones() > world.zones.settings().writeZones()) {
      return false;
    }
    return write.required <= write.minimumAtAppend
        || replaced.stream()
            .anyMatch(
                each ->
                    each.ledger() == write.ledger
                        && each.version() >= write.revision.version()
                        && each.quorum() >= write.required);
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
