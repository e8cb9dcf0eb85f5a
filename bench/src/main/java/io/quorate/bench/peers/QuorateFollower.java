package io.quorate.bench.peers;

import com.fasterxml.jackson.databind.JsonNode;
import io.quorate.client.http.NodeUrl;
import io.quorate.client.http.Request;
import io.quorate.command.CommandException;
import io.quorate.loadgen.engine.client.HttpClient;
import io.quorate.loadgen.engine.client.Response;
import io.quorate.loadgen.engine.cluster.LocalCluster;
import io.quorate.loadgen.engine.cluster.NodeProcess;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** A node that follows. It counts as serving only while {@code /readyz} succeeds. */
public final class QuorateFollower implements Follower {
  private static final Duration RESPONSE_TIMEOUT = Duration.ofSeconds(5);

  private final HttpClient client;
  private final NodeProcess node;
  private final NodeUrl url;

  private QuorateFollower(HttpClient client, NodeProcess node, NodeUrl url) {
    this.client = client;
    this.node = node;
    this.url = url;
  }

  /** The followers of a cluster with disks. */
  public static List<Follower> allOf(LocalCluster cluster, HttpClient client) {
    List<Follower> followers = new ArrayList<>();
    for (NodeProcess node : cluster.nodes()) {
      NodeUrl url = Objects.requireNonNull(node.url());
      if (cluster.followers().contains(url)) {
        followers.add(new QuorateFollower(client, node, url));
      }
    }
    return followers;
  }

  @Override
  public String name() {
    return node.name();
  }

  @Override
  public Path directory() {
    return Path.of(Objects.requireNonNull(node.variables().get("DATA_DIR")));
  }

  @Override
  public void kill() {
    node.kill();
  }

  @Override
  public void start() throws CommandException {
    node.restart();
  }

  @Override
  public @Nullable String exitMessage() {
    return node.exitMessage();
  }

  @Override
  public @Nullable Contents read(List<String> keys) {
    return read(keys, path -> client.execute(url, Request.get(path), RESPONSE_TIMEOUT));
  }

  /** Reads the node's own copy, through a function that sends it a GET for a path. */
  static @Nullable Contents read(List<String> keys, Function<String, Response> get) {
    if (get.apply("/readyz").status() != Response.OK) {
      return null;
    }
    JsonNode keyCount = get.apply("/v1/status").json().path("keys");
    if (!keyCount.isIntegralNumber()) {
      return null;
    }
    Map<String, String> values = new HashMap<>();
    for (String key : keys) {
      Response response = get.apply("/v1/kv/" + key + "?consistency=local");
      if (response.status() == Response.OK) {
        values.put(key, new String(response.body(), StandardCharsets.UTF_8));
      } else if (response.status() != Response.NOT_FOUND) {
        return null;
      }
    }
    return new Contents(keyCount.longValue(), values);
  }
}
