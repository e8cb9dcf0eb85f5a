package io.quorate.http.metrics;

import io.prometheus.metrics.model.snapshots.Labels;
import io.quorate.core.store.ClientSlots;
import io.quorate.core.view.ArrivalCounts;
import io.quorate.core.view.FaultTolerance;
import io.quorate.core.view.LeaderLoad;
import io.quorate.core.view.ZoneStatus;
import io.quorate.http.metrics.MetricFamilies.Sample;
import io.quorate.http.metrics.MetricFamilies.Timed;
import io.quorate.log.LogCounts;
import io.quorate.replication.api.HealthProblem;
import io.quorate.replication.api.Measures;
import io.quorate.replication.api.NodeStatus;
import io.quorate.replication.api.NodeStatus.FollowerStatus;
import io.quorate.replication.api.NodeStatus.QuorumCompletions;
import io.quorate.replication.api.Role;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.function.ToDoubleFunction;

/**
 * A node's own metrics. Label values come from fixed sets, or identify a follower or a quorum;
 * nothing that a client sends becomes a label.
 */
final class NodeMetrics {

  private final MetricFamilies families;
  private final NodeStatus status;

  private NodeMetrics(MetricFamilies families, Measures measures) {
    this.families = families;
    this.status = measures.status();
  }

  /**
   * @param ready whether {@code /readyz} returns 200
   */
  static void addTo(MetricFamilies families, Measures measures, boolean ready) {
    NodeMetrics metrics = new NodeMetrics(families, measures);
    metrics.leadership(ready);
    metrics.health();
    metrics.versions();
    metrics.arrivals();
    Measures.OfLeader leader = measures.leader();
    if (leader != null) {
      metrics.load(leader);
      metrics.followers(leader);
      metrics.completions(leader);
    }
    Measures.OfLog log = measures.log();
    if (log != null) {
      metrics.log(log);
    }
  }

  static void addTo(MetricFamilies families, ClientSlots slots) {
    families.add(Metric.CLIENT_SLOTS, slots.size());
    families.add(Metric.CLIENT_SLOT_EVICTIONS_TOTAL, slots.evictions());
  }

  private void leadership(boolean ready) {
    NodeStatus.ElectionStatus state = status.election();
    families.add(Metric.LEADER, status.role() == Role.LEADER ? 1 : 0);
    families.add(Metric.SERVING, Boolean.TRUE.equals(state.serving()) ? 1 : 0);
    families.add(Metric.READY, ready ? 1 : 0);
    families.add(Metric.UNCLEAN, state.unclean() ? 1 : 0);
    families.add(Metric.EPOCH, status.epoch());
    families.add(Metric.UPTIME_SECONDS, status.uptimeMillis() / 1e3);
    families.add(Metric.WATCHERS, status.watchers());
    families.add(
        Metric.MIN_WRITE_QUORUM,
        List.of(
            Sample.of(
                state.quorums().minimum(),
                "mode",
                state.quorums().mode().name().toLowerCase(Locale.ROOT))));
    FaultTolerance tolerance = state.tolerance();
    if (tolerance != null) {
      families.add(Metric.FAILURES_TOLERATED, tolerance.failures());
      zones(tolerance);
    }
    Long readLeaseLeft = state.readLeaseLeftNanos();
    if (readLeaseLeft != null) {
      families.add(Metric.LEASE_LEFT_SECONDS, MetricFamilies.seconds(readLeaseLeft));
    }
  }

  private void zones(FaultTolerance tolerance) {
    List<ZoneStatus.Zone> zones = tolerance.zones().all();
    if (zones.isEmpty()) {
      return;
    }
    families.add(Metric.WRITE_ZONES, tolerance.zones().settings().writeZones());
    families.add(
        Metric.ZONE_AVAILABLE_NODES,
        zones.stream().map(zone -> Sample.of(zone.available(), "zone", zone.name())).toList());
    families.add(
        Metric.ZONE_LOSS_TOLERATED,
        zones.stream()
            .map(zone -> Sample.of(tolerance.isWritableWithout(zone) ? 1 : 0, "zone", zone.name()))
            .toList());
  }

  private void health() {
    NodeStatus.Health health = status.health();
    families.add(Metric.STORE_BYTES, health.storeBytes());
    families.add(Metric.STORE_LIMIT_BYTES, health.storeLimitBytes());
    Long agreedMillis = health.lastAgreementMillis();
    families.add(
        Metric.LAST_AGREEMENT_TIMESTAMP_SECONDS,
        agreedMillis == null ? 0 : (System.currentTimeMillis() - agreedMillis) / 1e3);
    List<HealthProblem.Kind> found = health.problems().stream().map(HealthProblem::kind).toList();
    families.add(
        Metric.PROBLEM,
        Arrays.stream(HealthProblem.Kind.values())
            .map(kind -> Sample.of(found.contains(kind) ? 1 : 0, "kind", kind.label()))
            .toList());
  }

  private void versions() {
    families.add(Metric.LAST_VERSION, status.lastVersion());
    families.add(Metric.APPLIED_VERSION, status.appliedVersion());
    families.add(Metric.CONFIRMED_VERSION, status.confirmedVersion());
    families.add(Metric.KEYS, status.keys());
    families.add(Metric.TOMBSTONES, status.tombstones());
  }

  private void arrivals() {
    ArrivalCounts counts = status.arrivals();
    families.add(
        Metric.REPLICATED_WRITES_TOTAL,
        List.of(
            Sample.of(counts.received() - counts.outOfOrder(), "arrival", "in_order"),
            Sample.of(counts.outOfOrder() - counts.skipped(), "arrival", "out_of_order"),
            Sample.of(counts.skipped(), "arrival", "skipped")));
  }

  private void load(Measures.OfLeader leader) {
    LeaderLoad load = leader.load();
    families.add(
        Metric.PENDING_WRITES,
        List.of(
            Sample.of(load.waiting(), "state", "waiting"),
            Sample.of(load.overdue(), "state", "overdue")));
    families.add(Metric.PENDING_BYTES, load.pendingBytes());
    families.add(Metric.QUEUED_WRITES, leader.queuedWrites());
    families.add(Metric.BACKLOG_BYTES, load.backlogBytes());
    families.add(
        Metric.CONFIRMATION_LAG_SECONDS, MetricFamilies.seconds(leader.confirmationLagNanos()));
  }

  private void followers(Measures.OfLeader leader) {
    families.add(
        Metric.FOLLOWER_CONNECTED, measured(leader, follower -> follower.connected() ? 1 : 0));
    families.add(Metric.FOLLOWER_LAG_VERSIONS, reported(leader, FollowerStatus::lag));
    families.add(
        Metric.FOLLOWER_LAG_SECONDS,
        measured(leader, follower -> MetricFamilies.seconds(follower.lagNanos())));
    families.add(Metric.FOLLOWER_IN_FLIGHT, reported(leader, FollowerStatus::inFlight));
    families.add(Metric.FOLLOWER_SENT_BYTES_TOTAL, reported(leader, FollowerStatus::sentBytes));
    families.add(
        Metric.REPLICATION_NETWORK_ROUND_TRIP_SECONDS,
        reported(leader, follower -> MetricFamilies.seconds(follower.networkRoundTripNanos())));
    families.addHistogram(
        Metric.REPLICATION_ROUND_TRIP_SECONDS,
        leader.followers().stream()
            .map(
                follower ->
                    new Timed(follower.roundTrips(), Labels.of("follower", follower.address())))
            .toList());
  }

  private static List<Sample> measured(
      Measures.OfLeader leader, ToDoubleFunction<Measures.OfFollower> value) {
    return leader.followers().stream()
        .map(follower -> Sample.of(value.applyAsDouble(follower), "follower", follower.address()))
        .toList();
  }

  /**
   * Like {@link #measured}, for values from the status, which lists the followers in the same
   * order.
   */
  private List<Sample> reported(Measures.OfLeader leader, ToDoubleFunction<FollowerStatus> value) {
    List<FollowerStatus> followers = status.followers();
    List<Sample> samples = new ArrayList<>();
    if (followers != null) {
      for (FollowerStatus follower : followers) {
        String address = leader.followers().get(samples.size()).address();
        samples.add(Sample.of(value.applyAsDouble(follower), "follower", address));
      }
    }
    return samples;
  }

  private void completions(Measures.OfLeader leader) {
    List<QuorumCompletions> completions = status.completions();
    List<Sample> samples = new ArrayList<>();
    for (QuorumCompletions quorum :
        completions == null ? List.<QuorumCompletions>of() : completions) {
      for (int follower = 0; follower < quorum.followers().size(); follower++) {
        samples.add(
            Sample.of(
                quorum.followers().get(follower).count(),
                "w",
                Integer.toString(quorum.required()),
                "follower",
                leader.followers().get(follower).address()));
      }
    }
    families.add(Metric.QUORUM_COMPLETIONS_TOTAL, samples);
  }

  private void log(Measures.OfLog log) {
    LogCounts counts = log.counts();
    families.add(Metric.LOG_BYTES, counts.logBytes());
    families.add(Metric.LOG_ROOM_BYTES, log.freeBytes());
    if (log.diskFreeBytes().isPresent()) {
      families.add(Metric.DISK_FREE_BYTES, log.diskFreeBytes().getAsLong());
    }
    families.add(Metric.LOG_UNSETTLED_BYTES, counts.queueBytes());
    families.add(Metric.SNAPSHOT_VERSION, counts.snapshotVersion());
    families.add(Metric.SNAPSHOT_BYTES, counts.snapshotBytes());
    families.add(Metric.DAMAGED_DIRECTORIES, counts.damagedDirectories());
    families.addHistogram(
        Metric.LOG_FORCE_SECONDS, List.of(new Timed(counts.fsyncs(), Labels.EMPTY)));
  }
}
