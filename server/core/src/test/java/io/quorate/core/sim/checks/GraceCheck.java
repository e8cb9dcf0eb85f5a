package io.quorate.core.sim.checks;

import io.quorate.core.sim.checks.InvariantViolation.Invariant;
import io.quorate.core.sim.world.Plan;
import io.quorate.core.sim.world.SimEvent;
import io.quorate.core.sim.world.SimWorld;
import io.quorate.core.store.OutageHistory;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;

/**
 * Checks both sides of a grace period. A value outlasts each outage that has certainly happened,
 * whatever its leader has noticed. It is extended only by outages that the leader has reported, and
 * only by the first few.
 */
final class GraceCheck {

  /** As docs/reference/guarantees.md promises. */
  static final int MAX_EXTENSIONS = 4;

  /** A leader's clock is rounded, and it learns of the world at its ticks. */
  private static final long SLACK_MILLIS = 1 + 2 * Plan.TICK_NANOS / Plan.MILLI;

  private final SimWorld world;
  private final Map<Ledger, ActualOutages> actual = new HashMap<>();
  private final Map<Ledger, ReportedOutages> reported = new HashMap<>();

  GraceCheck(SimWorld world) {
    this.world = world;
  }

  /** Called after each step of a leader that serves, and before each check. */
  void observe(Ledger ledger) {
    if (world.graceClients.isActive()) {
      actual.computeIfAbsent(ledger, ActualOutages::new).observe();
    }
    ReportedOutages seen = reported.computeIfAbsent(ledger, ReportedOutages::new);
    if (seen.observe()) {
      requireExhausted(ledger, seen);
    }
  }

  /** Few values live through many outages, so the first write of each leadership stands in. */
  private void requireExhausted(Ledger ledger, ReportedOutages seen) {
    for (Ledger earlier : world.oracle.ledgers()) {
      ClientWrite first = earlier.appended() > earlier.base ? earlier.get(earlier.base + 1) : null;
      if (first != null && ledger.holds(first) && seen.atLeastSince(first) > MAX_EXTENSIONS) {
        if (first.revision.compareTo(ledger.leader.node().store().outages().exhausted()) > 0) {
          throw new InvariantViolation(
              Invariant.GRACE_IS_BOUNDED,
              seen.atLeastSince(first) + " outages would extend " + first);
        }
        world.events.record(SimEvent.GRACE_EXHAUSTED);
      }
    }
  }

  private ReportedOutages reported(Ledger ledger) {
    observe(ledger);
    return Objects.requireNonNull(reported.get(ledger));
  }

  /** Checks that the leader may treat a value with a grace period as expired. */
  void expired(Ledger ledger, ClientWrite value) {
    observe(ledger);
    ActualOutages outages = Objects.requireNonNull(actual.get(ledger));
    if (value.expiresAtMillis > outages.writableMillis() + SLACK_MILLIS) {
      throw new InvariantViolation(
          Invariant.GRACE_OUTLASTS_OUTAGE,
          value + " expired, but nobody could renew it after " + outages.writableMillis());
    }
    long endedMillis = outages.lastEndFor(value);
    boolean inGrace = ledger.millis() + SLACK_MILLIS < endedMillis + value.graceMillis;
    if (inGrace && isOwedGrace(ledger, value)) {
      throw new InvariantViolation(
          Invariant.GRACE_OUTLASTS_OUTAGE,
          value + " expired at " + ledger.millis() + ", after an outage until " + endedMillis);
    }
    if (endedMillis != ActualOutages.NEVER && !inGrace) {
      world.events.record(SimEvent.EXPIRED_AFTER_GRACE);
    }
  }

  /**
   * Whether the latest outage must extend the value. It must unless the simulator has caused enough
   * disturbances for too many outages. Even then, the leader is held to its own count.
   */
  private boolean isOwedGrace(Ledger ledger, ClientWrite value) {
    return Objects.requireNonNull(actual.get(ledger)).possibleSince(value) <= MAX_EXTENSIONS
        || reported(ledger).atMostSince(value) <= MAX_EXTENSIONS;
  }

  /** Checks that the leader may treat a value with a grace period as live. */
  void live(Ledger ledger, ClientWrite value) {
    ReportedOutages seen = reported(ledger);
    OutageHistory history = ledger.leader.node().store().outages();
    long limitMillis = value.expiresAtMillis;
    if (seen.atMostSince(value) > 0 && seen.atLeastSince(value) <= MAX_EXTENSIONS) {
      limitMillis = Math.max(limitMillis, seen.lastEndMillis() + value.graceMillis);
    }
    if (limitMillis + 1 < history.writableMillis()) {
      throw new InvariantViolation(
          Invariant.GRACE_IS_BOUNDED,
          value
              + " is live at "
              + ledger.millis()
              + " after "
              + seen.atLeastSince(value)
              + " outages");
    }
  }

  /** Checks a put with {@code ttl=keep} that replaces a value with a grace period. */
  void kept(Ledger ledger, ClientWrite before, ClientWrite write) {
    ReportedOutages seen = reported(ledger);
    long endedMillis = Objects.requireNonNull(actual.get(ledger)).lastEndFor(before);
    boolean extended = isOwedGrace(ledger, before);
    long earliestMillis =
        Math.max(before.expiresAtMillis, extended ? endedMillis + before.graceMillis : 0);
    if (write.graceMillis != before.graceMillis
        || write.expiresAtMillis + SLACK_MILLIS < earliestMillis) {
      throw new InvariantViolation(
          Invariant.GRACE_OUTLASTS_OUTAGE, write + " does not keep the grace of " + before);
    }
    if (write.expiresAtMillis
        > Math.max(before.expiresAtMillis, seen.lastEndMillis() + before.graceMillis + 1)) {
      throw new InvariantViolation(Invariant.GRACE_IS_BOUNDED, write + " outlasts " + before);
    }
  }
}
