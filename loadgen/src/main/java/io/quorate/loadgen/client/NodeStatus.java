package io.quorate.loadgen.client;

import io.quorate.charts.json.JsonValue;
import io.quorate.client.http.NodeUrl;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The part of {@code GET /v1/status} that the load generator uses.
 *
 * @param incarnation identifies one run of the node's process
 * @param leader the leader that the node reports, or null
 * @param fsync when the node fsyncs, {@code none} without a disk; null if it does not say
 * @param minimumMode who chose the minimum write quorum: {@code fixed}, {@code automatic} or {@code
 *     lowered}
 * @param followers as a leader lists them; empty on a follower
 * @param completions for each write quorum, how many writes each follower completed since the
 *     leadership began; empty if the node does not report it
 */
public record NodeStatus(
    String id,
    String incarnation,
    String role,
    @Nullable String leader,
    String transport,
    double minDelayMs,
    double maxDelayMs,
    @Nullable String fsync,
    long lastVersion,
    int minWriteQuorum,
    String minimumMode,
    List<Follower> followers,
    Map<Integer, Map<String, Long>> completions) {

  /**
   * One follower, as its leader sees it.
   *
   * @param delayError null where the leader does not report it
   * @param roundTrip null where the leader does not report it
   */
  public record Follower(
      String id,
      NodeUrl url,
      String state,
      long acknowledgedVersion,
      @Nullable DelayError delayError,
      @Nullable RoundTrip roundTrip) {
    boolean isStreaming() {
      return state.equals("streaming");
    }
  }

  /**
   * How much later than their injected delay writes were sent to a follower, microseconds.
   *
   * @param count writes measured
   */
  public record DelayError(long count, double p50, double p99, double max) {}

  /**
   * Time from handing a follower's batch to the socket until its reply, microseconds.
   *
   * @param count batches measured
   */
  public record RoundTrip(long count, double p50, double p90, double p99, double max) {}

  /** How many writes of this quorum each follower completed; empty if that is not known. */
  public Map<String, Long> completions(int quorum) {
    return completions.getOrDefault(quorum, Map.of());
  }

  /** The smallest {@code w} above 0 that the leader accepts. */
  public int smallestQuorum() {
    return minimumMode.equals("fixed") ? minWriteQuorum : 1;
  }

  public List<Follower> streamingFollowers() {
    return followers.stream().filter(Follower::isStreaming).toList();
  }

  /** Whether every streaming follower has acknowledged all writes through this version. */
  public boolean isReplicatedThrough(long version) {
    return followers.stream()
        .filter(Follower::isStreaming)
        .allMatch(follower -> follower.acknowledgedVersion() >= version);
  }

  public boolean isLeader() {
    return role.equals("leader");
  }

  /** Whether this leader streams to each of the given nodes that is one of its followers. */
  public boolean streamsTo(List<NodeUrl> nodes) {
    return followers.stream()
        .filter(follower -> nodes.contains(follower.url()))
        .allMatch(Follower::isStreaming);
  }

  /** Parses a JSON body; null if it is not the status of a Quorate node. */
  public static @Nullable NodeStatus of(byte[] json) {
    JsonValue object = JsonValue.parseObject(json);
    if (object == null) {
      return null;
    }
    String id = object.getString("id");
    String incarnation = object.getString("incarnation");
    String role = object.getString("role");
    String transport = object.getString("transport");
    Double minDelayMs = object.getDouble("min_delay_ms");
    Double maxDelayMs = object.getDouble("max_delay_ms");
    if (id == null
        || incarnation == null
        || role == null
        || minDelayMs == null
        || maxDelayMs == null) {
      return null;
    }
    List<Follower> followers = role.equals("leader") ? followers(object) : List.of();
    if (followers == null) {
      return null;
    }
    JsonValue durability = object.getObject("durability");
    return new NodeStatus(
        id,
        incarnation,
        role,
        object.getString("leader"),
        transport == null ? "unknown" : transport,
        minDelayMs,
        maxDelayMs,
        durability == null ? null : durability.getString("fsync"),
        Objects.requireNonNullElse(object.getLong("last_version"), 0L),
        Objects.requireNonNullElse(object.getLong("min_write_quorum"), 1L).intValue(),
        Objects.requireNonNullElse(object.getString("min_write_quorum_mode"), "fixed"),
        followers,
        completions(object));
  }

  private static Map<Integer, Map<String, Long>> completions(JsonValue status) {
    List<JsonValue> listed = status.getObjects("completions");
    Map<Integer, Map<String, Long>> byQuorum = new TreeMap<>();
    for (JsonValue each : listed == null ? List.<JsonValue>of() : listed) {
      Long quorum = each.getLong("w");
      List<JsonValue> followers = each.getObjects("followers");
      if (quorum != null && followers != null) {
        Map<String, Long> counts = new LinkedHashMap<>();
        for (JsonValue follower : followers) {
          String id = follower.getString("id");
          Long count = follower.getLong("count");
          if (id != null && count != null) {
            counts.put(id, count);
          }
        }
        byQuorum.put(quorum.intValue(), counts);
      }
    }
    return byQuorum;
  }

  private static @Nullable List<Follower> followers(JsonValue status) {
    List<JsonValue> listed = status.getObjects("followers");
    if (listed == null) {
      return null;
    }
    List<Follower> followers = new ArrayList<>();
    for (JsonValue each : listed) {
      String id = each.getString("id");
      String url = each.getString("url");
      String state = each.getString("state");
      NodeUrl parsed = url == null ? null : NodeUrl.parse(url);
      if (parsed == null || state == null) {
        return null;
      }
      DelayError error = delayError(each.getObject("injected_delay_error_us"));
      RoundTrip roundTrip = roundTrip(each.getObject("round_trip"));
      followers.add(
          new Follower(
              id == null ? parsed.toString() : id,
              parsed,
              state,
              Objects.requireNonNullElse(each.getLong("acknowledged_version"), 0L),
              error,
              roundTrip));
    }
    return followers;
  }

  private static @Nullable DelayError delayError(@Nullable JsonValue error) {
    if (error == null) {
      return null;
    }
    Long count = error.getLong("count");
    Double p50 = error.getDouble("p50");
    Double p99 = error.getDouble("p99");
    Double max = error.getDouble("max");
    return count == null || p50 == null || p99 == null || max == null
        ? null
        : new DelayError(count, p50, p99, max);
  }

  private static @Nullable RoundTrip roundTrip(@Nullable JsonValue trip) {
    if (trip == null) {
      return null;
    }
    Long count = trip.getLong("count");
    Double p50 = trip.getDouble("p50_us");
    Double p90 = trip.getDouble("p90_us");
    Double p99 = trip.getDouble("p99_us");
    Double max = trip.getDouble("max_us");
    return count == null || p50 == null || p90 == null || p99 == null || max == null
        ? null
        : new RoundTrip(count, p50, p90, p99, max);
  }
}
