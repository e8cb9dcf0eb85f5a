package io.quorate.loadgen.engine.sweep.quorate;

import com.fasterxml.jackson.databind.JsonNode;
import io.quorate.charts.Sweep;
import io.quorate.client.http.NodeUrl;
import io.quorate.client.http.Request;
import io.quorate.loadgen.engine.client.HttpClient;
import io.quorate.loadgen.engine.client.HttpConnection;
import io.quorate.loadgen.engine.client.LoadRequest;
import io.quorate.loadgen.engine.client.NodeStatus;
import io.quorate.loadgen.engine.client.Response;
import io.quorate.loadgen.engine.client.StopSignal;
import io.quorate.loadgen.engine.workload.WriteLog;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Checks that all replicas hold the same data. Requests the leader's convergence report, and also
 * reads every written key from every node and compares it with the other nodes and with the
 * confirmed writes. Both checks must pass, and the URLs must belong to distinct nodes.
 */
public final class ReplicaVerifier {
  static final Duration CONVERGENCE_TIMEOUT = Duration.ofSeconds(30);
  private static final Duration RESPONSE_SLACK = Duration.ofSeconds(5);
  private static final Duration STOP_POLL = Duration.ofMillis(10);
  private static final int MAX_PROBLEMS = 20;

  private final HttpClient client;
  private final WriteLog log;
  private final Duration convergenceTimeout;
  private final List<String> problems = new ArrayList<>();
  private int unlistedProblems;

  ReplicaVerifier(HttpClient client, WriteLog log, Duration convergenceTimeout) {
    this.client = client;
    this.log = log;
    this.convergenceTimeout = convergenceTimeout;
  }

  /**
   * Reads and compares. The time is bounded: an unresponsive node is skipped from then on.
   *
   * @param followers all of them, as the leader lists them
   * @param unreachable those that only the leader's report covers
   */
  public Sweep.Proof check(
      NodeUrl leader, List<NodeUrl> followers, List<NodeUrl> unreachable, StopSignal stop) {
    List<Integer> keys = log.usedKeys();
    if (keys.isEmpty()) {
      problem("no key was written: nothing to compare");
    }
    if (followers.isEmpty()) {
      problem("the leader has no followers: nothing to compare with");
    }
    String digest = checkLeaderReport(leader, followers.size(), stop);
    List<NodeUrl> nodes = new ArrayList<>(List.of(leader));
    followers.stream().filter(node -> !unreachable.contains(node)).forEach(nodes::add);
    List<HttpConnection> connections =
        nodes.stream().map(node -> client.connection(node, RESPONSE_SLACK)).toList();
    requireDistinct(nodes);
    int compared = readAll(nodes, connections, keys, stop);
    connections.forEach(HttpConnection::close);
    if (compared < keys.size()) {
      problem("only " + compared + " of " + keys.size() + " keys were compared on every node");
    }
    if (unlistedProblems > 0) {
      problems.add("and " + unlistedProblems + " more");
    }
    return new Sweep.Proof(
        problems.isEmpty(), nodes.size(), compared, digest, List.copyOf(problems));
  }

  /** Checks the leader's convergence report, and returns its digest. */
  private @Nullable String checkLeaderReport(NodeUrl leader, int followers, StopSignal stop) {
    Response response = convergence(leader, stop);
    JsonNode json = response.json();
    if (response.status() != Response.OK || !json.isObject()) {
      problem("GET /v1/convergence of the leader: " + response.describe());
      return null;
    }
    String reason = json.path("reason").textValue();
    if (!json.path("converged").isBoolean()) {
      problem("the leader cannot determine whether its followers converged: " + reason);
    } else if (!json.path("converged").booleanValue()) {
      problem("the leader reports that its followers differ: " + reason);
      json.path("differences").forEach(each -> problem("the leader reports: " + fields(each)));
    }
    long equal =
        json.path("followers").findValues("equal").stream().filter(JsonNode::booleanValue).count();
    if (equal != followers) {
      problem("the leader reports " + equal + " of " + followers + " followers equal");
    }
    return json.path("digest").textValue();
  }

  /** A value for messages, without nulls: an object reads {@code a=1, b=text}. */
  private static String fields(JsonNode json) {
    return json.isValueNode()
        ? json.asText()
        : json.propertyStream()
            .filter(field -> !field.getValue().isNull())
            .map(field -> field.getKey() + "=" + fields(field.getValue()))
            .collect(Collectors.joining(", "));
  }

  /** Waits for the leader's response, or for the user's stop. */
  private Response convergence(NodeUrl leader, StopSignal stop) {
    String target = "/v1/convergence?timeout=" + convergenceTimeout.toMillis() + "ms";
    CompletableFuture<Response> response =
        client.executeAsync(leader, Request.get(target), convergenceTimeout.plus(RESPONSE_SLACK));
    while (!response.isDone()) {
      if (stop.await(STOP_POLL)) {
        return response.getNow(Response.none(StopSignal.STOPPED));
      }
    }
    return response.join();
  }

  /** Reports a node that is reachable under two URLs: it is only one replica. */
  private void requireDistinct(List<NodeUrl> nodes) {
    List<CompletableFuture<Response>> pending =
        nodes.stream()
            .map(node -> client.executeAsync(node, Request.get("/v1/status"), RESPONSE_SLACK))
            .toList();
    Map<String, NodeUrl> byIncarnation = new HashMap<>();
    for (int node = 0; node < nodes.size(); node++) {
      NodeUrl url = nodes.get(node);
      Response response = pending.get(node).join();
      NodeStatus status = NodeStatus.of(url, response);
      if (status == null) {
        problem(url + ": cannot identify the node: " + response.describe());
        continue;
      }
      NodeUrl other = byIncarnation.putIfAbsent(status.incarnation(), url);
      if (other != null) {
        problem(other + " and " + url + " are the same node");
      }
    }
  }

  /** Reads every key from every node, and returns how many were compared on all of them. */
  private int readAll(
      List<NodeUrl> nodes, List<HttpConnection> connections, List<Integer> keys, StopSignal stop) {
    boolean[] unreadable = new boolean[nodes.size()];
    int compared = 0;
    for (int key : keys) {
      if (stop.isRequested()) {
        problem("stopped before every key was read");
        break;
      }
      List<CompletableFuture<Response>> pending = new ArrayList<>();
      for (int node = 0; node < nodes.size(); node++) {
        pending.add(
            unreadable[node]
                ? CompletableFuture.completedFuture(Response.none("not read any more"))
                : connections.get(node).submit(LoadRequest.get(target(key))));
      }
      List<Response> responses = pending.stream().map(CompletableFuture::join).toList();
      compared += compare(key, nodes, responses, unreadable) ? 1 : 0;
    }
    return compared;
  }

  private String target(int key) {
    return "/v1/kv/" + log.workload().keyName(key) + "?consistency=local";
  }

  /** Compares one key. True if every node could be read, whatever the comparison found. */
  private boolean compare(
      int key, List<NodeUrl> nodes, List<Response> responses, boolean[] unreadable) {
    Response first = responses.get(0);
    boolean allRead = true;
    for (int node = 0; node < nodes.size(); node++) {
      Response response = responses.get(node);
      boolean present = response.status() == Response.OK && response.version() != null;
      if (present || response.status() == Response.NOT_FOUND) {
        String mismatch = log.problem(key, present ? response.version() : null, response.body());
        if (mismatch == null && readable(first) && !same(first, response)) {
          mismatch =
              "has " + describe(response) + " where " + nodes.get(0) + " has " + describe(first);
        }
        if (mismatch != null) {
          problem(nodes.get(node) + ": " + log.workload().keyName(key) + " " + mismatch);
        }
        continue;
      }
      allRead = false;
      if (!unreadable[node]) {
        unreadable[node] = true;
        problem(
            nodes.get(node)
                + ": cannot read "
                + log.workload().keyName(key)
                + ": "
                + response.describe());
      }
    }
    return allRead;
  }

  private static boolean readable(Response response) {
    return response.status() == Response.NOT_FOUND || response.version() != null;
  }

  private static boolean same(Response one, Response other) {
    if (one.status() != other.status()) {
      return false;
    }
    boolean sameVersion = Objects.equals(one.version(), other.version());
    return one.status() == Response.NOT_FOUND
        || (sameVersion && Arrays.equals(one.body(), other.body()));
  }

  private static String describe(Response response) {
    return response.version() == null
        ? "nothing"
        : "version " + response.version() + " of " + response.body().length + " bytes";
  }

  private void problem(String line) {
    if (problems.size() < MAX_PROBLEMS) {
      problems.add(line);
    } else {
      unlistedProblems++;
    }
  }
}
