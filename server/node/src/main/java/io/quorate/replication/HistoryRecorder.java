package io.quorate.replication;

import io.quorate.cluster.Identity;
import io.quorate.cluster.Settings;
import io.quorate.core.Node;
import io.quorate.core.data.Membership;
import io.quorate.core.data.Plural;
import io.quorate.events.Event;
import io.quorate.events.EventKind;
import io.quorate.events.EventLog;
import io.quorate.events.HistoryClock;
import io.quorate.events.NodeHistory;
import io.quorate.events.ObservedRole;
import io.quorate.events.RoleSpan;
import io.quorate.events.RoleSpans;
import io.quorate.events.WriteRates;
import io.quorate.metrics.DurationCounts;
import io.quorate.peer.format.LeaderInfo;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Keeps one node's history. It only reads the core, and has no timer of its own, so an idle node
 * stays idle. Runs on the core's loop.
 */
final class HistoryRecorder {

  /** With default settings, a shorter pause causes no election. */
  private static final long MIN_PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

  private static final long FOLLOWER_POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(200);

  /** After its own pause, a leader does not blame its followers for their silence at once. */
  private static final long RECONNECT_NANOS = TimeUnit.SECONDS.toNanos(1);

  private final NodeDriver driver;
  private final Node core;
  private final Ticker ticker;
  private final HistoryClock clock = new HistoryClock();
  private final long startedMillis = clock.millis();
  private final RoleSpans spans = new RoleSpans(startedMillis);
  private final EventLog log;
  private final RoleObserver roles;
  private final ElectionEvents elections;
  private final ConfigEvents config;
  private WriteRates rates = new WriteRates(List::of);

  private long observedNanos = System.nanoTime();
  private long nextFollowerPollNanos = observedNanos;

  HistoryRecorder(NodeDriver driver, Ticker ticker, long linkTimeoutNanos) {
    Identity identity = driver.identity();
    this.driver = driver;
    this.core = driver.core();
    this.ticker = ticker;
    this.log =
        new EventLog(
            identity.id(), identity.incarnation() ^ identity.startedNanos(), clock::millis);
    this.roles = new RoleObserver(driver, linkTimeoutNanos, clock, log, spans);
    this.elections = new ElectionEvents(identity.id(), log);
    this.config = new ConfigEvents(log);
    log.add(Event.of(EventKind.STARTED, "started with " + Plural.of(core.store().keys(), "key")));
  }

  /** Call this before the first tick. */
  void readLatenciesFrom(Supplier<Collection<DurationCounts>> histograms) {
    rates = new WriteRates(histograms);
  }

  EventLog log() {
    return log;
  }

  ElectionEvents elections() {
    return elections;
  }

  /** Call this at each change of the role, and before an event that the core reports. */
  void observeRole(long nowNanos) {
    // After a pause, the loop may handle several messages before the late tick.
    long pausedNanos = Math.min(ticker.pausedBefore(nowNanos), nowNanos - observedNanos);
    if (ticker.isRunning() && pausedNanos >= MIN_PAUSE_NANOS) {
      roles.onPaused(pausedNanos, nowNanos);
      nextFollowerPollNanos = nowNanos + RECONNECT_NANOS;
    }
    observedNanos = nowNanos;
    roles.observe(nowNanos);
    elections.observe(core.role(), nowNanos);
  }

  void onHeartbeat(LeaderInfo leader) {
    long nowNanos = System.nanoTime();
    observeRole(nowNanos); // ends the span under an earlier leader at that leader's last contact
    roles.onHeartbeat(leader.id(), nowNanos);
    roles.observe(nowNanos);
  }

  void tick(long nowNanos) {
    observeRole(nowNanos);
    long nowMillis = clock.millisAt(nowNanos);
    RoleSpan role = spans.current();
    boolean follows = role.role() == ObservedRole.FOLLOWER;
    boolean seesWrites = role.role().leads() || (follows && core.isCaughtUp());
    rates.sample(seesWrites ? role : null, core.state().lastVersion(), nowMillis);
    if (driver.publisher().published() instanceof LeaderFacade leading) {
      observeConfig(leading.settings(), nowMillis);
      if (nowNanos - nextFollowerPollNanos >= 0) {
        nextFollowerPollNanos = nowNanos + FOLLOWER_POLL_NANOS;
        leading.reports().recordFollowers(nowNanos);
      }
    } else if (follows || role.role() == ObservedRole.REMOVED) {
      observeConfig(null, nowMillis);
    }
  }

  private void observeConfig(@Nullable Settings ofLeader, long nowMillis) {
    Membership members = core.state().membership();
    if (members != null) {
      config.observe(new ConfigEvents.Config(members, core.quorums(), ofLeader), nowMillis);
    }
  }

  /** The history of so many recent milliseconds, on the wall clock. */
  NodeHistory history(long windowMillis) {
    long nowNanos = System.nanoTime();
    observeRole(nowNanos);
    long nowMillis = clock.millisAt(nowNanos);
    long fromMillis = nowMillis - windowMillis;
    return new NodeHistory(
            driver.identity().id(),
            startedMillis,
            log.since(fromMillis),
            spans.since(fromMillis, nowMillis),
            rates.since(fromMillis))
        .shifted(clock.driftMillis());
  }
}
