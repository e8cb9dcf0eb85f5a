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
    families.gauge(
        "quorate_client_slots",
        "Slots of sequenced writes that this node remembers.",
        slots.size());
    families.counter(
        "quorate_client_slot_evictions",
        "Slots dropped early because of MAX_CLIENT_SLOTS.",
        List.of(Sample.of(slots.evictions())));
  }

  private void leadership(boolean ready) {
    NodeStatus.ElectionStatus state = status.election();
    families.gauge(
        "quorate_leader",
        "1 if this node is the leader or a candidate, 0 if it is a follower.",
        status.role() == Role.LEADER ? 1 : 0);
    families.gauge(
        "quorate_serving",
        "1 if this node is the leader, accepts writes and holds its read lease.",
        Boolean.TRUE.equals(state.serving()) ? 1 : 0);
    families.gauge("quorate_ready", "1 if /readyz returns 200.", ready ? 1 : 0);
    families.gauge(
        "quorate_unclean",
        "1 if the epoch, or an earlier one, began with a forced or in-memory promotion.",
        state.unclean() ? 1 : 0);
    families.gauge("quorate_epoch", "Epoch that this node has entered.", status.epoch());
    families.gauge(
        "quorate_uptime_seconds", "Time since this node started.", status.uptimeMillis() / 1e3);
    families.gauge("quorate_watchers", "Open watches on this node.", status.watchers());
    families.gauge(
        "quorate_min_write_quorum",
        "Minimum write quorum; the mode says who chose it.",
        List.of(
            Sample.of(
                state.quorums().minimum(),
                "mode",
                state.quorums().mode().name().toLowerCase(Locale.ROOT))));
    FaultTolerance tolerance = state.tolerance();
    if (tolerance != null) {
      families.gauge(
          "quorate_failures_tolerated",
          "How many more nodes may fail before writes with the default quorum stop.",
          tolerance.failures());
      zones(tolerance);
    }
    Long readLeaseLeft = state.readLeaseLeftNanos();
    if (readLeaseLeft != null) {
      families.gauge(
          "quorate_lease_left_seconds",
          "How long this leader may still serve confirmed reads if no follower replies.",
          MetricFamilies.seconds(readLeaseLeft));
    }
  }

  private void zones(FaultTolerance tolerance) {
    List<ZoneStatus.Zone> zones = tolerance.zones().all();
    if (zones.isEmpty()) {
      return;
    }
    families.gauge(
        "quorate_write_zones",
        "In how many zones a write must be persisted by default.",
        tolerance.zones().settings().writeZones());
    families.gauge(
        "quorate_zone_available_nodes",
        "Voters of the zone that are available, the leader included.",
        zones.stream().map(zone -> Sample.of(zone.available(), "zone", zone.name())).toList());
    families.gauge(
        "quorate_zone_loss_tolerated",
        "1 if writes with the default quorum could go on without the zone.",
        zones.stream()
            .map(zone -> Sample.of(tolerance.isWritableWithout(zone) ? 1 : 0, "zone", zone.name()))
            .toList());
  }

  private void health() {
    NodeStatus.Health health = status.health();
    families.gauge("quorate_store_bytes", "Size of the store in memory.", health.storeBytes());
    families.gauge(
        "quorate_store_limit_bytes",
        "Size of the store beyond which this node, as the leader, refuses puts.",
        health.storeLimitBytes());
    Long agreedMillis = health.lastAgreementMillis();
    families.gauge(
        "quorate_last_agreement_timestamp_seconds",
        "Unix time at which a comparison last found all replicas equal; 0 if none has.",
        agreedMillis == null ? 0 : (System.currentTimeMillis() - agreedMillis) / 1e3);
    List<HealthProblem.Kind> found = health.problems().stream().map(HealthProblem::kind).toList();
    families.gauge(
        "quorate_problem",
        "1 if this node has a problem of this kind.",
        Arrays.stream(HealthProblem.Kind.values())
            .map(kind -> Sample.of(found.contains(kind) ? 1 : 0, "kind", kind.label()))
            .toList());
  }

  private void versions() {
    families.gauge(
        "quorate_last_version",
        "Newest version that this node has assigned or, on a follower, seen.",
        status.lastVersion());
    families.gauge(
        "quorate_applied_version",
        "All versions up to this one are applied on this node.",
        status.appliedVersion());
    families.gauge(
        "quorate_confirmed_version",
        "All versions up to this one are confirmed, as far as this node knows.",
        status.confirmedVersion());
    families.gauge("quorate_keys", "Keys that have a value on this node.", status.keys());
    families.gauge("quorate_tombstones", "Deletes that this node remembers.", status.tombstones());
  }

  private void arrivals() {
    ArrivalCounts counts = status.arrivals();
    families.counter(
        "quorate_replicated_writes",
        "Puts and deletes received from a leader: in order, out of order and stored, or skipped because their key had a newer version.",
        List.of(
            Sample.of(counts.received() - counts.outOfOrder(), "arrival", "in_order"),
            Sample.of(counts.outOfOrder() - counts.skipped(), "arrival", "out_of_order"),
            Sample.of(counts.skipped(), "arrival", "skipped")));
  }

  private void load(Measures.OfLeader leader) {
    LeaderLoad load = leader.load();
    families.gauge(
        "quorate_pending_writes",
        "Unconfirmed writes: waiting if within their timeout, overdue if past it.",
        List.of(
            Sample.of(load.waiting(), "state", "waiting"),
            Sample.of(load.overdue(), "state", "overdue")));
    families.gauge("quorate_pending_bytes", "Size of the unconfirmed writes.", load.pendingBytes());
    families.gauge(
        "quorate_queued_writes",
        "Writes that wait for their condition, once for each key with a condition.",
        leader.queuedWrites());
    families.gauge(
        "quorate_backlog_bytes",
        "Size of the most recent writes, kept for followers that are behind.",
        load.backlogBytes());
    families.gauge(
        "quorate_confirmation_lag_seconds",
        "Age of the oldest unconfirmed write; 0 if there is none.",
        MetricFamilies.seconds(leader.confirmationLagNanos()));
  }

  private void followers(Measures.OfLeader leader) {
    families.gauge(
        "quorate_follower_connected",
        "1 if the follower can contribute to a write quorum.",
        measured(leader, follower -> follower.connected() ? 1 : 0));
    families.gauge(
        "quorate_follower_lag_versions",
        "How many versions the follower is behind.",
        reported(leader, FollowerStatus::lag));
    families.gauge(
        "quorate_follower_lag_seconds",
        "Age of the oldest write that the follower has not acknowledged.",
        measured(leader, follower -> MetricFamilies.seconds(follower.lagNanos())));
    families.gauge(
        "quorate_follower_in_flight",
        "Mutations sent to the follower and not acknowledged yet.",
        reported(leader, FollowerStatus::inFlight));
    families.counter(
        "quorate_follower_sent_bytes",
        "Replication bytes written to the socket since the leadership began.",
        reported(leader, FollowerStatus::sentBytes));
    families.gauge(
        "quorate_replication_network_round_trip_seconds",
        "Round trip of the network alone; 0 until it is measured.",
        reported(leader, follower -> MetricFamilies.seconds(follower.networkRoundTripNanos())));
    families.histogram(
        "quorate_replication_round_trip_seconds",
        "Time from writing a batch to the socket to its reply, without injected delay.",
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
    families.counter(
        "quorate_quorum_completions",
        "Writes confirmed by the acknowledgement of this follower, since the leadership began.",
        samples);
  }

  private void log(Measures.OfLog log) {
    LogCounts counts = log.counts();
    families.gauge("quorate_log_bytes", "Size of the log on disk.", counts.logBytes());
    families.gauge(
        "quorate_log_room_bytes",
        "Bytes of writes that are guaranteed to fit in the log; 0 while the disk is full.",
        log.freeBytes());
    if (log.diskFreeBytes().isPresent()) {
      families.gauge(
          "quorate_disk_free_bytes",
          "Free space on the disk of DATA_DIR.",
          log.diskFreeBytes().getAsLong());
    }
    families.gauge(
        "quorate_log_unsettled_bytes",
        "Bytes appended to the log and not yet persisted.",
        counts.queueBytes());
    families.gauge(
        "quorate_snapshot_version",
        "Version of the newest snapshot on disk.",
        counts.snapshotVersion());
    families.gauge(
        "quorate_snapshot_bytes", "Size of the newest snapshot on disk.", counts.snapshotBytes());
    families.gauge(
        "quorate_damaged_directories",
        "Directories of damaged files that were set aside in DATA_DIR.",
        counts.damagedDirectories());
    families.histogram(
        "quorate_log_force_seconds",
        "Duration of log fsyncs.",
        List.of(new Timed(counts.fsyncs(), Labels.EMPTY)));
  }
}
