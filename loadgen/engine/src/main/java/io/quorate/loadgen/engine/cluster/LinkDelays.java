package io.quorate.loadgen.engine.cluster;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.quorate.charts.Topology;
import io.quorate.charts.json.Json;
import io.quorate.charts.json.MayBeAbsent;
import io.quorate.client.http.NodeUrl;
import io.quorate.client.http.Request;
import io.quorate.command.CommandException;
import io.quorate.loadgen.engine.client.HttpClient;
import io.quorate.loadgen.engine.client.LeaderSearch;
import io.quorate.loadgen.engine.client.NodeStatus;
import io.quorate.loadgen.engine.client.Response;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The delays in a leader's configuration.
 *
 * @param byFollower the followers that have a delay of their own, by id
 */
public record LinkDelays(
    @JsonUnwrapped DelayRange common,
    @MayBeAbsent @JsonInclude(JsonInclude.Include.NON_EMPTY) @JsonProperty("followers")
        Map<String, DelayRange> byFollower) {

  /** No delay on any link. */
  public static final LinkDelays NONE = new LinkDelays(new DelayRange(0, 0), Map.of());

  private static final Duration RESPONSE_TIMEOUT = Duration.ofSeconds(3);

  public LinkDelays {
    byFollower = Collections.unmodifiableMap(new TreeMap<>(byFollower));
  }

  /**
   * Reads the leader's configuration.
   *
   * @throws CommandException when the leader does not respond with it
   */
  public static LinkDelays read(HttpClient client, LeaderSearch.Found leader)
      throws CommandException {
    Response response = client.execute(leader.url(), Request.get("/v1/config"), RESPONSE_TIMEOUT);
    LinkDelays delays = response.as(LinkDelays.class);
    if (delays == null) {
      throw CommandException.failed(
          "GET /v1/config of " + leader.url() + ": " + response.describe());
    }
    return delays;
  }

  /** The delay of each of these followers. */
  public Topology topology(List<NodeStatus.Follower> followers) {
    return new Topology(
        null,
        followers.stream()
            .map(follower -> byFollower.getOrDefault(follower.id(), common))
            .map(range -> new Topology.Link(range.minMs(), range.maxMs()))
            .toList());
  }

  /** Makes the leader inject exactly these delays. Returns why that failed, or null. */
  public @Nullable String apply(HttpClient client, NodeUrl leader) {
    String json = json();
    Response response =
        client.execute(leader, Request.patchJson("/v1/config", json), RESPONSE_TIMEOUT);
    return response.status() == Response.OK
        ? null
        : "PATCH /v1/config " + json + " of " + leader + ": " + response.describe();
  }

  /** As {@link #apply}, for a command that cannot continue without these delays. */
  public void applyOrFail(HttpClient client, NodeUrl leader) throws CommandException {
    String failure = apply(client, leader);
    if (failure != null) {
      throw CommandException.failed(failure);
    }
  }

  /** The body of the request that sets these delays. */
  public String json() {
    return Json.compact(this);
  }
}
