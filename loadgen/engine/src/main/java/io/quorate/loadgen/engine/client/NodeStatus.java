package io.quorate.loadgen.engine.client;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.databind.annotation.JsonDeserialize;
import com.fasterxml.jackson.databind.util.StdConverter;
import io.quorate.charts.json.Json;
import io.quorate.charts.json.MayBeAbsent;
import io.quorate.client.http.NodeUrl;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The part of {@code GET /v1/status} that the load generator uses.
 *
 * @param incarnation identifies one run of the node's process
 * @param clusterId null until the nodes have agreed on one
 * @param leader the leader that the node reports, or null
 * @param zone empty if the node has none
 * @param durability null if the node does not report it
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
    @MayBeAbsent @Nullable String clusterId,
    @MayBeAbsent @Nullable String leader,
    @MayBeAbsent String zone,
    String transport,
    double minDelayMs,
    double maxDelayMs,
    @MayBeAbsent @Nullable Durability durability,
    long lastVersion,
    int minWriteQuorum,
    @JsonProperty("min_write_quorum_mode") String minimumMode,
    @MayBeAbsent List<Follower> followers,
    @MayBeAbsent List<Completions> completions) {

  record Durability(String fsync) {}

  record Completions(int w, List<Completed> followers) {}

  record Completed(String id, long count) {}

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
      @JsonDeserialize(converter = UrlParser.class) NodeUrl url,
      @MayBeAbsent String advertiseUrl,
      String state,
      long acknowledgedVersion,
      @MayBeAbsent @JsonProperty("injected_delay_error_us") @Nullable DelayError delayError,
      @MayBeAbsent @Nullable RoundTrip roundTrip,
      @MayBeAbsent @Nullable Double networkRoundTripUs,
      @MayBeAbsent String zone) {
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
  public record RoundTrip(
      long count,
      @JsonProperty("p50_us") double p50,
      @JsonProperty("p90_us") double p90,
      @JsonProperty("p99_us") double p99,
      @JsonProperty("max_us") double max) {}

  /** How many writes of this quorum each follower completed; empty if that is not known. */
  public Map<String, Long> completions(int quorum) {
    Map<String, Long> counts = new LinkedHashMap<>();
    completions.stream()
        .filter(each -> each.w() == quorum)
        .flatMap(each -> each.followers().stream())
        .forEach(follower -> counts.put(follower.id(), follower.count()));
    return counts;
  }

  /** When the node fsyncs, {@code none} without a disk; null if it does not say. */
  public @Nullable String fsync() {
    return durability == null ? null : durability.fsync();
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
    return Stream.concat(Stream.of(zone), others.stream().map(Follower::zone)).toList();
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
    NodeStatus status = Json.parse(json, NodeStatus.class);
    boolean alone = status != null && status.isLeader() && status.followers.isEmpty();
    return alone && !Json.parse(json).hasNonNull("followers") ? null : status;
  }

  static final class UrlParser extends StdConverter<String, NodeUrl> {
    @Override
    public NodeUrl convert(String text) {
      return Objects.requireNonNull(NodeUrl.parse(text), NodeUrl.EXPECTED_FORMAT);
    }
  }
}
