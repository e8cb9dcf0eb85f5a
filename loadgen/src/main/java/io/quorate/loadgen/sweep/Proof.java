package io.quorate.loadgen.sweep;

import io.quorate.charts.Sweep;
import io.quorate.charts.json.JsonValue;
import io.quorate.loadgen.client.Response;
import io.quorate.loadgen.client.HttpClient;
import io.quorate.loadgen.client.HttpConnectionHandler;
import io.quorate.loadgen.client.NodeStatus;
import io.quorate.loadgen.client.NodeUrl;
import io.quorate.loadgen.client.Request;
import io.quorate.loadgen.client.StopSignal;
import io.quorate.loadgen.load.Workload;
import io.quorate.loadgen.load.WriteLog;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Checks that all replicas hold the same data. It asks the leader, and also reads every written key
 * from every node and compares it with the other nodes and with the writes answered 200. Both
 * checks must pass. The URLs must also belong to different nodes, as the nodes' own identities
 * show.
 */
public final class Proof {
  private static final Duration CONVERGENCE_TIMEOUT = Duration.ofSeconds(30);
  private static final Duration ANSWER_SLACK = Duration.ofSeconds(5);
  private static final Duration STOP_POLL = Duration.ofMillis(10);
  private static final int MOST_PROBLEMS = 20;
  private static final int OK = 200;
  private static final int NOT_FOUND = 404;

  private final HttpClient client;
  private final WriteLog log;
  private final Duration convergenceTimeout;
  private final List<String> problems = new ArrayList<>();
  private int unlistedProblems;

  public Proof(HttpClient client, WriteLog log) {
    this(client, log, CONVERGENCE_TIMEOUT);
  }

  Proof(HttpClient client, WriteLog log, Duration convergenceTimeout) {
    this.client = client;
    this.log = log;
    this.convergenceTimeout = convergenceTimeout;
  }

  /**
   * Reads and compares. The time is bounded: a node that does not answer is read no further.
   *
   * @param followers all of them, as the leader lists them
   */
  public Sweep.Proof check(NodeUrl leader, List<NodeUrl> followers, StopSignal stop) {
    List<Integer> keys = log.usedKeys();
    if (keys.isEmpty()) {
      problem("no key was written: nothing to compare");
    }
    if (followers.isEmpty()) {
      problem("the leader has no followers: nothing to compare with");
    }
    String digest = askLeader(leader, followers.size(), stop);
    List<NodeUrl> nodes = new ArrayList<>(List.of(leader));
    nodes.addAll(followers);
    List<HttpConnectionHandler> connections =
        nodes.stream().map(node -> client.connection(node, ANSWER_SLACK)).toList();
    requireDistinct(nodes, connections);
    int compared = readAll(nodes, connections, keys, stop);
    connections.forEach(HttpConnectionHandler::close);
    if (compared < keys.size()) {
      problem("only " + compared + " of " + keys.size() + " keys were compared on every node");
    }
    if (unlistedProblems > 0) {
      problems.add("and " + unlistedProblems + " more");
    }
    return new Sweep.Proof(
        problems.isEmpty(), nodes.size(), compared, digest, List.copyOf(problems));
  }

  /** Asks the leader whether all converged. Returns the digest that it reports. */
  private @Nullable String askLeader(NodeUrl leader, int followers, StopSignal stop) {
    Response answer = convergence(leader, stop);
    JsonValue said = answer.status() == OK ? JsonValue.parseObject(answer.body()) : null;
    if (said == null) {
      problem("GET /v1/convergence of the leader: " + answer.describe());
      return null;
    }
    Boolean converged = said.getBoolean("converged");
    if (converged == null) {
      problem("the leader cannot say whether its followers converged: " + said.getString("reason"));
    } else if (!converged) {
      problem("the leader says that its followers differ: " + said.getString("reason"));
      said.getStrings("differences").forEach(each -> problem("the leader says: " + each));
    }
    List<JsonValue> listed = said.getObjects("followers");
    long equal =
        listed == null
            ? 0
            : listed.stream().filter(each -> Boolean.TRUE.equals(each.getBoolean("equal"))).count();
    if (equal != followers) {
      problem("the leader calls " + equal + " of " + followers + " followers equal");
    }
    return said.getString("digest");
  }

  /** Waits for the leader's answer, or for the user's stop. */
  private Response convergence(NodeUrl leader, StopSignal stop) {
    String target = "/v1/convergence?timeout=" + convergenceTimeout.toMillis() + "ms";
    try (HttpConnectionHandler connection =
        client.connection(leader, convergenceTimeout.plus(ANSWER_SLACK))) {
      CompletableFuture<Response> answer = connection.ask(Request.get(target));
      while (!answer.isDone()) {
        if (stop.await(STOP_POLL)) {
          return answer.getNow(Response.none(StopSignal.STOPPED));
        }
      }
      return answer.join();
    }
  }

  /** Reports a node that answers under two URLs: it is only one replica. */
  private void requireDistinct(List<NodeUrl> nodes, List<HttpConnectionHandler> connections) {
    List<CompletableFuture<Response>> asked =
        connections.stream().map(each -> each.ask(Request.get("/v1/status"))).toList();
    Map<String, NodeUrl> byIncarnation = new HashMap<>();
    for (int node = 0; node < nodes.size(); node++) {
      NodeUrl url = nodes.get(node);
      Response answer = asked.get(node).join();
      NodeStatus status = answer.status() == OK ? NodeStatus.of(answer.body()) : null;
      if (status == null) {
        problem(url + ": cannot tell which node it is: " + answer.describe());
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
      List<NodeUrl> nodes, List<HttpConnectionHandler> connections, List<Integer> keys, StopSignal stop) {
    boolean[] unreadable = new boolean[nodes.size()];
    int compared = 0;
    for (int key : keys) {
      if (stop.isRequested()) {
        problem("stopped before every key was read");
        break;
      }
      List<CompletableFuture<Response>> asked = new ArrayList<>();
      for (int node = 0; node < nodes.size(); node++) {
        asked.add(
            unreadable[node]
                ? CompletableFuture.completedFuture(Response.none("not read any more"))
                : connections.get(node).ask(Request.get(target(key))));
      }
      List<Response> answers = asked.stream().map(CompletableFuture::join).toList();
      compared += compare(key, nodes, answers, unreadable) ? 1 : 0;
    }
    return compared;
  }

  private static String target(int key) {
    return "/v1/kv/" + Workload.keyName(key) + "?consistency=local";
  }

  /** Compares one key. True if every node could be read, whatever the comparison found. */
  private boolean compare(
      int key, List<NodeUrl> nodes, List<Response> answers, boolean[] unreadable) {
    Response first = answers.get(0);
    boolean allRead = true;
    for (int node = 0; node < nodes.size(); node++) {
      Response answer = answers.get(node);
      boolean held = answer.status() == OK && answer.version() != null;
      if (held || answer.status() == NOT_FOUND) {
        String wrong = log.problem(key, held ? answer.version() : null, answer.body());
        if (wrong == null && readable(first) && !same(first, answer)) {
          wrong = "has " + shown(answer) + " where " + nodes.get(0) + " has " + shown(first);
        }
        if (wrong != null) {
          problem(nodes.get(node) + ": " + Workload.keyName(key) + " " + wrong);
        }
        continue;
      }
      allRead = false;
      if (!unreadable[node]) {
        unreadable[node] = true;
        problem(
            nodes.get(node) + ": cannot read " + Workload.keyName(key) + ": " + answer.describe());
      }
    }
    return allRead;
  }

  private static boolean readable(Response answer) {
    return answer.status() == NOT_FOUND || answer.version() != null;
  }

  private static boolean same(Response one, Response other) {
    if (one.status() != other.status()) {
      return false;
    }
    boolean sameVersion = Objects.equals(one.version(), other.version());
    return one.status() == NOT_FOUND || (sameVersion && Arrays.equals(one.body(), other.body()));
  }

  private static String shown(Response answer) {
    return answer.version() == null
        ? "nothing"
        : "version " + answer.version() + " of " + answer.body().length + " bytes";
  }

  private void problem(String line) {
    if (problems.size() < MOST_PROBLEMS) {
      problems.add(line);
    } else {
      unlistedProblems++;
    }
  }
}
