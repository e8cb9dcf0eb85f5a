package io.quorate.loadgen.engine.client;

import com.fasterxml.jackson.databind.JsonNode;
import io.quorate.client.cluster.ReportedUrls;
import io.quorate.client.http.NodeUrl;
import io.quorate.client.http.Request;
import io.quorate.client.http.Threads;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/**
 * Where this machine reaches a leader's followers. The leader knows them by URLs of its own
 * network, which may mean nothing here.
 *
 * @param substitutes for a URL that the leader uses, the one to use here instead
 * @param unreachable the followers that cannot be read, by the URLs that the leader uses
 */
public record FollowerUrls(Map<NodeUrl, NodeUrl> substitutes, List<NodeUrl> unreachable) {

  /** Every follower responds at the URL that the leader uses. */
  public static final FollowerUrls DIRECT = new FollowerUrls(Map.of(), List.of());

  private static final Duration RESPONSE_TIMEOUT = Duration.ofSeconds(5);

  /**
   * Tries the leader's URL of each follower, and then the URLs that the followers advertise and
   * those that the user gave.
   */
  public static FollowerUrls find(
      HttpClient client, LeaderSearch.Found leader, List<NodeUrl> given) {
    List<NodeStatus.Follower> followers = leader.status().followers();
    if (client.isForwarding()) {
      return new FollowerUrls(Map.of(), followers.stream().map(NodeStatus.Follower::url).toList());
    }
    List<NodeUrl> unreachable =
        new ArrayList<>(new StatusReader(client).unreachableFollowers(leader.status()));
    if (unreachable.isEmpty()) {
      return DIRECT;
    }
    Map<String, NodeUrl> byId = identify(client, leader.status(), candidates(leader, given));
    Map<NodeUrl, NodeUrl> substitutes = new HashMap<>();
    for (NodeStatus.Follower follower : followers) {
      NodeUrl found = byId.get(follower.id());
      if (found != null && unreachable.remove(follower.url())) {
        substitutes.put(follower.url(), found);
      }
    }
    return new FollowerUrls(Map.copyOf(substitutes), List.copyOf(unreachable));
  }

  /** The advertised URLs at which followers of this leader respond now. */
  static Collection<NodeUrl> advertised(HttpClient client, LeaderSearch.Found leader) {
    return identify(client, leader.status(), candidates(leader, List.of())).values();
  }

  /** The URL at which to read this follower. */
  public NodeUrl of(NodeStatus.Follower follower) {
    return substitutes.getOrDefault(follower.url(), follower.url());
  }

  /**
   * A URL that several nodes advertise, or the only one that the user gave, may be a load
   * balancer's, which leads to another node on each connection. A client that uses TLS never falls
   * back to plain HTTP.
   */
  private static List<NodeUrl> candidates(LeaderSearch.Found leader, List<NodeUrl> given) {
    List<NodeUrl> advertised = new ArrayList<>();
    for (NodeStatus.Follower follower : leader.status().followers()) {
      NodeUrl url = NodeUrl.parse(follower.advertiseUrl());
      if (url != null
          && !url.equals(follower.url())
          && (url.encrypted() || !leader.url().encrypted())) {
        advertised.add(url);
      }
    }
    return Stream.concat(given.size() > 1 ? given.stream() : Stream.empty(), advertised.stream())
        .filter(url -> Collections.frequency(advertised, url) <= 1 && !url.equals(leader.url()))
        .distinct()
        .toList();
  }

  /** The first of these URLs at which each node of the leader's cluster responds, by its ID. */
  private static Map<String, NodeUrl> identify(
      HttpClient client, NodeStatus leader, List<NodeUrl> urls) {
    Map<NodeUrl, CompletableFuture<Optional<String>>> pending = new LinkedHashMap<>();
    for (NodeUrl url : urls) {
      pending.put(
          url,
          CompletableFuture.supplyAsync(
              () -> memberId(client, leader, url),
              task -> Threads.daemon("request", task).start()));
    }
    Map<String, NodeUrl> byId = new HashMap<>();
    pending.forEach((url, response) -> response.join().ifPresent(id -> byId.putIfAbsent(id, url)));
    return byId;
  }

  /** Another cluster may have the same port on this machine, and nodes with the same IDs. */
  private static Optional<String> memberId(HttpClient client, NodeStatus leader, NodeUrl url) {
    if (!ReportedUrls.isSafeToUse(client.transport(), url, leader.clusterId(), RESPONSE_TIMEOUT)) {
      return Optional.empty();
    }
    Response response = client.execute(url, Request.get("/v1/status"), RESPONSE_TIMEOUT);
    JsonNode status = response.json();
    return response.status() == Response.OK
            && Objects.equals(status.path("cluster_id").textValue(), leader.clusterId())
        ? Optional.ofNullable(status.path("id").textValue())
        : Optional.empty();
  }
}
