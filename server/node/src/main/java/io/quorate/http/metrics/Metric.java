package io.quorate.http.metrics;

import java.util.List;
import java.util.Locale;

/**
 * Every metric of Quorate's own. The table of docs/reference/metrics.md is generated from these, so
 * the meanings are Markdown.
 */
public enum Metric {
  WRITES_TOTAL(
      Type.COUNTER,
      "all",
      "Writes by [outcome](retries.md), or `confirmed` for a 200. A batch counts as one write. An accepted [list of writes](batches.md#lists-of-writes) counts as one for each item. Deletes of expired values do not count",
      "outcome"),
  READS_TOTAL(
      Type.COUNTER,
      "all",
      "GET and HEAD of keys: `found`, `not_found`, `not_modified` (304), `refused`, `failed` (500)",
      "outcome"),
  REFUSALS_TOTAL(
      Type.COUNTER,
      "all",
      "Refused requests, as `write`, `read` or `other`, by [reason](#reasons)",
      "request",
      "reason"),
  WRITE_DURATION_SECONDS(
      Type.HISTOGRAM,
      "current or former leader",
      "Time until a write's response, by requested quorum. Covers the writes to which the leader assigned a version, and retries of those writes. Time spent waiting for a condition is excluded",
      "w"),
  CONNECTIONS(Type.GAUGE, "all", "Open connections, including those from other nodes"),
  LOG_LINES_DROPPED_TOTAL(
      Type.COUNTER, "all", "Log lines dropped because standard error was not read in time"),
  CONNECTIONS_REFUSED_TOTAL(
      Type.COUNTER, "all", "Connections refused because of `MAX_CONNECTIONS`"),
  LEADER(Type.GAUGE, "all", "1 if the node leads or tries to, 0 if it follows"),
  SERVING(Type.GAUGE, "all", "1 if the node leads, accepts writes and holds its read lease"),
  READY(Type.GAUGE, "all", "1 if `/readyz` returns 200"),
  PROBLEM(
      Type.GAUGE, "all", "1 if the node has this [problem](../operate/repair.md#problems)", "kind"),
  UNCLEAN(
      Type.GAUGE,
      "all",
      "1 if this or an earlier epoch began with a forced promotion, or with a promotion with `DATA_DIR=none`"),
  EPOCH(Type.GAUGE, "all", "Epoch that the node has joined"),
  UPTIME_SECONDS(Type.GAUGE, "all", "Time since the node started"),
  WATCHERS(Type.GAUGE, "all", "Open watches"),
  WATCHERS_LIMIT(Type.GAUGE, "all", "Watches that the node accepts: `MAX_WATCHES`"),
  MIN_WRITE_QUORUM(
      Type.GAUGE,
      "all",
      "Minimum write quorum; its mode is `fixed`, `automatic` or `lowered`",
      "mode"),
  FAILURES_TOLERATED(
      Type.GAUGE,
      "leader",
      "How many more nodes may fail before writes with the default quorum stop"),
  WRITE_ZONES(
      Type.GAUGE,
      "leader with zones",
      "In how many [zones](../operate/zones.md) a write must be persisted by default"),
  ZONE_AVAILABLE_NODES(
      Type.GAUGE,
      "leader with zones",
      "Voters of the zone that are available, the leader included",
      "zone"),
  ZONE_LOSS_TOLERATED(
      Type.GAUGE,
      "leader with zones",
      "1 if writes with the default quorum could go on without the zone",
      "zone"),
  LAST_VERSION(Type.GAUGE, "all", "Newest version assigned; on a follower, the newest it has seen"),
  APPLIED_VERSION(Type.GAUGE, "all", "All versions up to this one are applied"),
  CONFIRMED_VERSION(
      Type.GAUGE, "all", "All versions up to this one are confirmed, as far as the node knows"),
  KEYS(Type.GAUGE, "all", "Keys that have a value"),
  STORE_BYTES(Type.GAUGE, "all", "Size of the store in memory"),
  STORE_LIMIT_BYTES(
      Type.GAUGE, "all", "Size of the store beyond which a leader refuses puts: `MAX_STORE_BYTES`"),
  LAST_AGREEMENT_TIMESTAMP_SECONDS(
      Type.GAUGE,
      "all",
      "Unix time at which a [comparison](administration.md#compare-replicas) last found all replicas equal, or 0"),
  BACKUP_TIMESTAMP_SECONDS(
      Type.GAUGE,
      "all",
      "Unix time of the latest moment that a continuous backup can restore, as last reported while this node led; 0 if there was no report"),
  TOMBSTONES(Type.GAUGE, "all", "Deletes remembered"),
  CLIENT_SLOTS(
      Type.GAUGE, "all", "Slots of [sequenced writes](retries.md#sequenced-writes) remembered"),
  CLIENT_SLOT_EVICTIONS_TOTAL(
      Type.COUNTER, "all", "Slots dropped early because of `MAX_CLIENT_SLOTS`"),
  REPLICATED_WRITES_TOTAL(
      Type.COUNTER,
      "all",
      "Puts and deletes [received from a leader](status.md#order-of-arrivals): `in_order`, `out_of_order` but stored, or `skipped`",
      "arrival"),
  NETTY_MEMORY_BYTES(
      Type.GAUGE, "all", "Memory that Netty has allocated, `heap` and `direct`", "area"),
  LEASE_LEFT_SECONDS(
      Type.GAUGE,
      "leader with a read lease",
      "How long the leader may still serve confirmed reads if no follower replies"),
  PENDING_WRITES(
      Type.GAUGE,
      "leader",
      "Writes without their quorum: `waiting`, or `overdue` after their timeout",
      "state"),
  PENDING_BYTES(Type.GAUGE, "leader", "Size of the writes that `quorate_pending_writes` counts"),
  QUEUED_WRITES(
      Type.GAUGE,
      "leader",
      "[Writes that wait for their condition](conditions.md#wait-for-a-condition), once for each key with a condition. Each [poll](conditions.md#long-waits) that runs out counts as one write that got 412"),
  BACKLOG_BYTES(
      Type.GAUGE, "leader", "Size of the most recent writes, kept for followers that are behind"),
  CONFIRMATION_LAG_SECONDS(
      Type.GAUGE, "leader", "Age of the oldest write without its quorum; 0 if there is none"),
  FOLLOWER_CONNECTED(
      Type.GAUGE, "leader", "1 if the follower counts towards write quorums", "follower"),
  FOLLOWER_LAG_VERSIONS(
      Type.GAUGE,
      "leader",
      "Versions by which the follower is behind: `lag` in `/v1/status`",
      "follower"),
  FOLLOWER_LAG_SECONDS(
      Type.GAUGE,
      "leader",
      "Age of the oldest write that the follower has not acknowledged",
      "follower"),
  FOLLOWER_IN_FLIGHT(
      Type.GAUGE,
      "leader",
      "Writes in flight to the follower; each key of a batch counts",
      "follower"),
  FOLLOWER_SENT_BYTES_TOTAL(
      Type.COUNTER, "leader", "*per epoch*: replication bytes sent", "follower"),
  REPLICATION_ROUND_TRIP_SECONDS(
      Type.HISTOGRAM,
      "leader",
      "*per epoch*: round trips of replication batches, without the injected delay",
      "follower"),
  REPLICATION_NETWORK_ROUND_TRIP_SECONDS(
      Type.GAUGE,
      "leader",
      "The [round trip of the network](../internals/links.md#the-round-trip) alone; 0 until it is measured",
      "follower"),
  QUORUM_COMPLETIONS_TOTAL(
      Type.COUNTER,
      "leader",
      "*per epoch*: writes whose quorum was completed by this follower's acknowledgement",
      "w",
      "follower"),
  DISK_FREE_BYTES(
      Type.GAUGE,
      "with a disk",
      "Free space on the disk of `DATA_DIR`. Absent if the file system reports no size"),
  LOG_BYTES(Type.GAUGE, "with a disk", "Size of the log on disk"),
  LOG_ROOM_BYTES(
      Type.GAUGE,
      "with a disk",
      "Free space in the log files created so far, as the bytes of writes that are certain to fit. 0 while the disk is full, or while the log cannot keep up with the writes"),
  LOG_UNSETTLED_BYTES(
      Type.GAUGE, "with a disk", "Bytes appended to the log that are not persisted yet"),
  SNAPSHOT_VERSION(Type.GAUGE, "with a disk", "Version of the newest snapshot; 0 if there is none"),
  SNAPSHOT_BYTES(Type.GAUGE, "with a disk", "Size of the newest snapshot"),
  DAMAGED_DIRECTORIES(
      Type.GAUGE,
      "with a disk",
      "Directories of damaged files that were [set aside](../operate/repair.md#rebuild-a-node), until you delete them"),
  CERTIFICATE_DAYS_LEFT(
      Type.GAUGE,
      "with a certificate",
      "Whole days until `TLS_CERT` or one of its issuers expires"),
  CREDENTIALS_STALE(
      Type.GAUGE,
      "with such files",
      "1 if the node cannot use the changed content of these files",
      "files"),
  TLS_HANDSHAKES_TOTAL(
      Type.COUNTER,
      "with `TLS`",
      "TLS handshakes of clients and other nodes: `done` or `failed`",
      "outcome"),
  LOG_FORCE_SECONDS(Type.HISTOGRAM, "with a disk", "Duration of the log's fsyncs");

  /** The type in Prometheus. */
  public enum Type {
    COUNTER,
    GAUGE,
    HISTOGRAM
  }

  public final Type type;

  /** The nodes that export this metric. */
  public final String nodes;

  public final String meaning;

  @SuppressWarnings("ImmutableEnumChecker") // List.of is immutable
  public final List<String> labels;

  Metric(Type type, String nodes, String meaning, String... labels) {
    this.type = type;
    this.nodes = nodes;
    this.meaning = meaning;
    this.labels = List.of(labels);
  }

  /** The name in a scrape. */
  public String exportedName() {
    return "quorate_" + name().toLowerCase(Locale.ROOT);
  }

  /** The meaning as plain text. */
  String help() {
    return meaning.replaceAll("]\\([^)]*\\)|[\\[`*]", "") + ".";
  }
}
