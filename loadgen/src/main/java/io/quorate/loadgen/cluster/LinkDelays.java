package io.quorate.loadgen.cluster;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import io.quorate.charts.Topology;
import io.quorate.charts.json.JsonValue;
import io.quorate.client.http.NodeUrl;
import io.quorate.client.http.Request;
import io.quorate.command.CommandException;
import io.quorate.loadgen.client.HttpClient;
import io.quorate.loadgen.client.LeaderSearch;
import io.quorate.loadgen.client.NodeStatus;
import io.quorate.loadgen.client.Response;
import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The delays in a leader's configuration.
 *
 * @param byFollower the followers that have a delay of their own, by id
 */
public record LinkDelays(DelayRange common, Map<String, DelayRange> byFollower) {

  /** No delay on any link. */
  public static final LinkDelays NONE = new LinkDelays(new DelayRange(0, 0), Map.of());

  private static final JsonFactory JSON = new JsonFactory();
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
    JsonValue config =
        response.status() == Response.OK ? JsonValue.parseObject(response.body()) : null;
    DelayRange common = range(config);
    if (config == null || common == null) {
      throw CommandException.failed(
          "GET /v1/config of " + leader.url() + ": " + response.describe());
    }
    JsonValue overrides = config.getObject("followers");
    Map<String, DelayRange> byFollower = new HashMap<>();
    for (NodeStatus.Follower follower : leader.status().followers()) {
      DelayRange own = overrides == null ? null : range(overrides.getObject(follower.id()));
      if (own != null) {
        byFollower.put(follower.id(), own);
      }
    }
    return new LinkDelays(common, byFollower);
  }

  private static @Nullable DelayRange range(@Nullable JsonValue json) {
    Double minMs = json == null ? null : json.getDouble("min_delay_ms");
    Double maxMs = json == null ? null : json.getDouble("max_delay_ms");
    return minMs == null || maxMs == null ? null : new DelayRange(minMs, maxMs);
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

  /** The body of the request that sets these delays. */
  public String json() {
    StringWriter text = new StringWriter();
    try (JsonGenerator json = JSON.createGenerator(text)) {
      json.writeStartObject();
      write(json, common);
      if (!byFollower.isEmpty()) {
        json.writeObjectFieldStart("followers");
        for (Map.Entry<String, DelayRange> follower : byFollower.entrySet()) {
          json.writeObjectFieldStart(follower.getKey());
          write(json, follower.getValue());
          json.writeEndObject();
        }
        json.writeEndObject();
      }
      json.writeEndObject();
    } catch (IOException impossible) {
      throw new UncheckedIOException(impossible);
    }
    return text.toString();
  }

  private static void write(JsonGenerator json, DelayRange range) throws IOException {
    json.writeNumberField("min_delay_ms", range.minMs());
    json.writeNumberField("max_delay_ms", range.maxMs());
  }
}
