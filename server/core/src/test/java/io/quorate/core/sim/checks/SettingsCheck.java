package io.quorate.core.sim.checks;

import io.quorate.core.data.ClusterSettings;
import io.quorate.core.data.Revision;
import io.quorate.core.data.ZoneSettings;
import io.quorate.core.sim.world.Plan;
import io.quorate.core.sim.world.SimEvent;
import io.quorate.core.sim.world.SimNode;
import io.quorate.core.sim.world.SimWorld;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Changes the inherited settings, and checks that every later leadership begins with a committed
 * change or a newer one. The delays, which the simulated links ignore, identify a change: the epoch
 * of its leader, and a serial number.
 */
public final class SettingsCheck {

  private record Committed(ClusterSettings settings, Ledger by) {}

  private final SimWorld world;
  private final List<Committed> committed = new ArrayList<>();
  private long changes;

  SettingsCheck(SimWorld world) {
    this.world = world;
  }

  public void change(SimNode leader, int writeQuorum) {
    leader.run(
        () -> {
          changes++;
          leader.quorumChanges++;
          Ledger ledger = world.oracle.ledgerOf(leader);
          ClusterSettings settings =
              new ClusterSettings(
                  writeQuorum,
                  leader.node().state().epochState().leadership().epoch(),
                  changes,
                  ZoneSettings.NONE);
          world.trace(() -> "operator sends " + leader + " " + settings);
          world.oracle.defaults.onRequested(settings, ledger);
          leader
              .node()
              .operator()
              .changeSettings(
                  settings,
                  leader.nowNanos() + 2 * Plan.LINK_TIMEOUT_NANOS,
                  done -> onOutcome(settings, ledger, done),
                  leader.nowNanos());
        });
  }

  /** Whether anybody has tried to change the settings. */
  public boolean mayHaveChanged() {
    return changes > 0;
  }

  private void onOutcome(ClusterSettings settings, @Nullable Ledger by, boolean done) {
    world.trace(() -> settings + (done ? " is committed" : " is not committed"));
    world.events.record(done ? SimEvent.SETTINGS_COMMITTED : SimEvent.SETTINGS_UNCOMMITTED);
    if (done) {
      var change = new Committed(settings, Objects.requireNonNull(by));
      committed.add(change);
      world.oracle.ledgers().forEach(ledger -> requireInherited(ledger, change));
      world.tell(observer -> observer.onSettingsCommitted(change.by(), settings));
    }
  }

  void onBegin(Ledger begun) {
    committed.forEach(change -> requireInherited(begun, change));
  }

  /** The settings travel with the newest policy, which may be that of a rival. */
  private static void requireInherited(Ledger ledger, Committed change) {
    ClusterSettings settings = change.settings();
    ClusterSettings inherited = ledger.members.settings();
    if (ledger.sharesBranchWith(change.by())
        && !change.by().hasRival()
        && ledger.leadership.epoch() > idOf(settings).epoch()
        && idOf(inherited).compareTo(idOf(settings)) < 0) {
      throw new InvariantViolation(
          InvariantViolation.Invariant.SETTINGS_INHERITED,
          ledger.leadership + " began with " + inherited + " after " + settings);
    }
  }

  public static Revision idOf(ClusterSettings settings) {
    return new Revision(settings.minDelayNanos(), settings.maxDelayNanos());
  }
}
