package io.quorate.loadgen.engine.client;

import io.quorate.client.cluster.NodeReport;
import io.quorate.client.http.JsonObject;
import io.quorate.client.http.MalformedReportException;
import io.quorate.client.http.NodeUrl;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A node's report, with the further fields that the load generator requires.
 *
 * @param incarnation identifies one run of the node's process
 * @param minimumMode who chose the minimum write quorum: {@code fixed}, {@code automatic} or {@code
 *     lowered}
 * @param followers as a leader lists them; empty on a follower
 * @param completions for each write quorum, how many writes each follower completed since the
 *     leadership began; empty if the node does not report it
 */
public record NodeStatus(
    NodeReport report,
    String incarnation,
    String transport,
    double minDelayMs,
    double maxDelayMs,
    long lastVersion,
    int minWriteQuorum,
    String minimumMode,
    List<Follower> followers,
    Map<Long, Map<String, Long>> completions) {

  /**
   * One follower, as its leader sees it.
   *
   * @param advertiseUrl where clients reach the follower; empty if the leader does not know
   * @param delayError null where the leader does not report it
   * @param roundTrip null where the leader does not report it
   * @param networkRoundTripUs without injected delay, fsync or queueing; null if not measured
   * @param zone empty if the follower has none
   */
  public record Follower(
      String id,
      NodeUrl url,
      String advertiseUrl,
      String state,
      long acknowledgedVersion,
      @Nullable DelayError delayError,
      @Nullable RoundTrip roundTrip,
      @Nullable Double networkRoundTripUs,
      String zone) {
    private static Follower of(JsonObject json, NodeUrl url) {
      JsonObject error = json.getObject("injected_delay_error_us");
      JsonObject trip = json.getObject("round_trip");
      double networkUs = json.getDouble("network_round_trip_us", Double.NaN);
      return new Follower(
          json.requireString("id"),
          url,
          json.getString("advertise_url", ""),
          json.requireString("state"),
          json.requireLong("acknowledged_version"),
          error == null ? null : DelayError.of(error),
          trip == null ? null : RoundTrip.of(trip),
          Double.isNaN(networkUs) ? null : networkUs,
          json.getString("zone", ""));
    }

    boolean isStreaming() {
      return state.equals("streaming");
    }
  }

  /**
   * How much later than their injected delay writes were sent to a follower, microseconds.
   *
   * @param count writes measured
   */
  public record DelayError(long count, double p50, double p99, double max) {
    private static DelayError of(JsonObject json) {
      return new DelayError(
          json.requireLong("count"),
          json.requireDouble("p50"),
          json.requireDouble("p99"),
          json.requireDouble("max"));
    }
  }

  /**
   * Time from handing a follower's batch to the socket until its reply, microseconds.
   *
   * @param count batches measured
   */
  public record RoundTrip(long count, double p50, double p90, double p99, double max) {
    private static RoundTrip of(JsonObject json) {
      return new RoundTrip(
          json.requireLong("count"),
          json.requireDouble("p50_us"),
          json.requireDouble("p90_us"),
          json.requireDouble("p99_us"),
          json.requireDouble("max_us"));
    }
  }

  public String id() {
    return report.id();
  }

  /** Null until the nodes have agreed on one. */
  public @Nullable String clusterId() {
    return report.status().getString("cluster_id");
  }

  /** How many writes of this quorum each follower completed; empty if that is not known. */
  public Map<String, Long> completions(int quorum) {
    return completions.getOrDefault((long) quorum, Map.of());
  }

  /** When the node fsyncs, {@code none} without a disk; null if it does not say. */
  public @Nullable String fsync() {
    JsonObject durability = report.status().getObject("durability");
    return durability == null ? null : durability.getString("fsync");
  }

  /** The smallest {@code w} above 0 that the leader accepts. */
  public int smallestQuorum() {
    return minimumMode.equals("fixed") ? minWriteQuorum : 1;
  }

  public List<Follower> streamingFollowers() {
    return followers.stream().filter(Follower::isStreaming).toList();
  }

  /** This node's zone, then that of each of these followers. */
  public List<String> zonesWith(List<Follower> others) {
    return Stream.concat(
            Stream.of(report.status().getString("zone", "")), others.stream().map(Follower::zone))
        .toList();
  }

  /** Whether every streaming follower has acknowledged all writes through this version. */
  public boolean isReplicatedThrough(long version) {
    return followers.stream()
        .filter(Follower::isStreaming)
        .allMatch(follower -> follower.acknowledgedVersion() >= version);
  }

  public boolean isLeader() {
    return report.isLeader();
  }

  /** Whether this leader streams to each of the given nodes that is one of its followers. */
  public boolean streamsTo(List<NodeUrl> nodes) {
    return followers.stream()
        .filter(follower -> nodes.contains(follower.url()))
        .allMatch(Follower::isStreaming);
  }

  /** The status in a node's response to {@code GET /v1/status}; null if there is none. */
  public static @Nullable NodeStatus of(NodeUrl node, Response response) {
    if (response.status() != Response.OK) {
      return null;
    }
    var received = new io.quorate.client.http.Response(Response.OK, Map.of(), response.body());
    return of(new NodeReport(node, received, received.json()));
  }

  /** Null if the report is not the status of a Quorate node. */
  static @Nullable NodeStatus of(NodeReport report) {
    JsonObject json = report.status();
    if (!json.has("id") || !json.has("role") || (report.isLeader() && !json.isArray("followers"))) {
      return null;
    }
    try {
      List<Follower> followers = new ArrayList<>();
      for (JsonObject follower : json.getObjects("followers")) {
        NodeUrl url = NodeUrl.parse(follower.requireString("url"));
        if (url == null) {
          return null;
        }
        followers.add(Follower.of(follower, url));
      }
      return new NodeStatus(
          report,
          json.requireString("incarnation"),
          json.requireString("transport"),
          json.requireDouble("min_delay_ms"),
          json.requireDouble("max_delay_ms"),
          json.requireLong("last_version"),
          (int) json.requireLong("min_write_quorum"),
          json.requireString("min_write_quorum_mode"),
          List.copyOf(followers),
          readCompletions(json));
    } catch (MalformedReportException malformed) {
      return null;
    }
  }

  private static Map<Long, Map<String, Long>> readCompletions(JsonObject status) {
    Map<Long, Map<String, Long>> byQuorum = new HashMap<>();
    for (JsonObject quorum : status.getObjects("completions")) {
      Map<String, Long> counts = new LinkedHashMap<>();
      for (JsonObject follower : quorum.requireObjects("followers")) {
        counts.put(follower.requireString("id"), follower.requireLong("count"));
      }
      byQuorum.put(quorum.requireLong("w"), counts);
    }
    return byQuorum;
  }
}
