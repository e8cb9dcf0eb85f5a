package io.quorate.core.sim.checks;

import io.quorate.core.store.OutageHistory;
import java.util.ArrayList;
import java.util.List;

/**
 * The outages that one leader has published. A step may append writes as well as begin or end an
 * outage, so the number that a value has seen is known only within bounds.
 */
final class ReportedOutages {

  private final Ledger ledger;

  /** For each outage, the newest version that certainly precedes its end. */
  private final List<Long> certainlyCovered = new ArrayList<>();

  /** For each outage, the newest version that may precede its end. */
  private final List<Long> possiblyCovered = new ArrayList<>();

  private boolean ongoing = true;
  private long lastEndMillis;

  /** The newest version at the last observation. */
  private long appended;

  /** Begins with the outage that precedes the leadership. */
  ReportedOutages(Ledger ledger) {
    this.ledger = ledger;
    certainlyCovered.add(ledger.base);
    possiblyCovered.add(ledger.base);
  }

  /** Returns whether an outage has just ended. */
  boolean observe() {
    OutageHistory history = ledger.leader.node().store().outages();
    long lastVersion = ledger.leader.leader().lastVersion();
    if (history.isOngoing() && !ongoing) {
      certainlyCovered.add(appended);
      possiblyCovered.add(lastVersion);
    }
    if (history.isOngoing() || ongoing) {
      possiblyCovered.set(possiblyCovered.size() - 1, lastVersion);
      lastEndMillis = ledger.millis();
    }
    boolean ended = ongoing && !history.isOngoing();
    ongoing = history.isOngoing();
    appended = lastVersion;
    return ended;
  }

  /** When the latest outage ended; the present if it has not. */
  long lastEndMillis() {
    return lastEndMillis;
  }

  long atLeastSince(ClientWrite value) {
    return since(value, certainlyCovered);
  }

  long atMostSince(ClientWrite value) {
    return since(value, possiblyCovered);
  }

  private long since(ClientWrite value, List<Long> covered) {
    if (value.ledger == ledger) {
      return covered.stream().filter(version -> version >= value.revision.version()).count();
    }
    return covered.size()
        + ledger.leader.node().state().epochState().ancestors().stream()
            .filter(ancestor -> ancestor.leadership().epoch() > value.revision.epoch())
            .count();
  }
}
