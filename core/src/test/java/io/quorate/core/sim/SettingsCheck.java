package io.quorate.core.sim;

import io.quorate.core.data.ClusterSettings;
import io.quorate.core.data.Revision;
import java.util.ArrayList;
import java.util.List;

/**
 * Changes the inherited settings, and checks that every later leadership begins with a committed
 * change or a newer one. The delays, which the simulated links ignore, identify a change: the epoch
 * of its leader, and a serial number.
 */
final class SettingsCheck {
  private final SimWorld world;
  private final List<ClusterSettings> committed = new ArrayList<>();
  private long changes;

  SettingsCheck(SimWorld world) {
    this.world = world;
  }

  void change(SimNode leader, int writeQuorum) {
    leader.run(
        () -> {
          changes++;
          ClusterSettings settings =
              new ClusterSettings(
                  writeQuorum, leader.node().state().epochState().leadership().epoch(), changes);
          world.trace(() -> "operator sends " + leader + " " + settings);
          leader
              .node()
              .operator()
              .changeSettings(
                  settings,
                  leader.nowNanos() + 2 * Plan.LINK_TIMEOUT_NANOS,
                  done -> onOutcome(settings, done),
                  leader.nowNanos());
        });
  }

  private void onOutcome(ClusterSettings settings, boolean done) {
    world.trace(() -> settings + (done ? " is committed" : " is not committed"));
    world.events.record(done ? SimEvent.SETTINGS_COMMITTED : SimEvent.SETTINGS_UNCOMMITTED);
    if (done) {
      committed.add(settings);
      world.oracle.ledgers().forEach(ledger -> requireInherited(ledger, settings));
    }
  }

  void onBegin(Ledger begun) {
    committed.forEach(settings -> requireInherited(begun, settings));
  }

  private void requireInherited(Ledger ledger, ClusterSettings settings) {
    ClusterSettings inherited = ledger.members.settings();
    boolean clean =
        world.plan.durable() && world.oracle.ledgers().stream().noneMatch(each -> each.unclean);
    if (clean
        && ledger.leadership.epoch() > idOf(settings).epoch()
        && idOf(inherited).compareTo(idOf(settings)) < 0) {
      throw new InvariantViolation(
          InvariantViolation.Invariant.SETTINGS_INHERITED,
          ledger.leadership + " began with " + inherited + " after " + settings);
    }
  }

  private static Revision idOf(ClusterSettings settings) {
    return new Revision(settings.minDelayNanos(), settings.maxDelayNanos());
  }
}
