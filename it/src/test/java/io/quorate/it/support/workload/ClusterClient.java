package io.quorate.it.support.workload;

import io.quorate.it.support.client.NodeClient;
import io.quorate.it.support.client.WriteResult;
import io.quorate.it.support.client.WriteTarget;
import io.quorate.it.support.cluster.Cluster;
import io.quorate.it.support.cluster.NodeHandle;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.function.Function;

/**
 * A client that knows all nodes, but not which one is the leader. The client moves to the leader
 * when it is redirected, or when a follower has forwarded its write. After a 503 or no response, it
 * sends its next write to the next node. It never retries a write that a node may have accepted.
 */
public final class ClusterClient implements WriteTarget {

  private static final int MAX_REDIRECTS = 5;

  private final List<NodeClient> nodes;

  /** The round-robin position in {@code nodes}. */
  private volatile int index;

  /** Where the next write goes first. */
  private volatile NodeClient target;

  /** The epoch in which {@link #target} was last checked; 0 if it has changed since. */
  private volatile long checkedEpoch;

  private ClusterClient(List<NodeClient> nodes) {
    this.nodes = nodes;
    this.target = nodes.get(0);
  }

  public static ClusterClient of(Cluster cluster) {
    return of(cluster.nodes().stream().map(NodeHandle::client).toList());
  }

  public static ClusterClient of(List<NodeClient> nodes) {
    return new ClusterClient(nodes);
  }

  @Override
  public WriteResult put(String key, String value, String query) {
    return write(node -> node.put(key, value, query));
  }

  @Override
  public WriteResult delete(String key, String query) {
    return write(node -> node.delete(key, query));
  }

  /** Sends a batch, which is given as JSON. */
  public WriteResult batch(String items) {
    byte[] body = items.getBytes(StandardCharsets.UTF_8);
    return write(node -> WriteResult.of(node.post("/v1/batch", body)));
  }

  /** Sends any write, with one attempt for each node on the way to the leader. */
  public WriteResult write(Function<NodeClient, WriteResult> attempt) {
    NodeClient node = target;
    try {
      for (int redirects = 0; redirects < MAX_REDIRECTS; redirects++) {
        WriteResult response = attempt.apply(node);
        if (response.status() != 307) {
          if (response.status() == 503) {
            failOver(node);
          } else if (response.status() == 200 && response.epoch() != checkedEpoch) {
            checkedEpoch = response.epoch();
            moveToLeaderOf(node);
          }
          return response;
        }
        node = node.at(baseOf(response.location()));
        target = node;
      }
    } catch (UncheckedIOException noResponse) {
      failOver(node);
      throw noResponse;
    }
    failOver(node);
    return WriteResult.UNSENT;
  }

  /** Moves on to the next node, unless another thread has already done so. */
  private synchronized void failOver(NodeClient failed) {
    if (target.url().equals(failed.url())) {
      index = (index + 1) % nodes.size();
      target = nodes.get(index);
      checkedEpoch = 0;
    }
  }

  /** Stays with a node that leads, or whose leader is not among {@link #nodes}. */
  private void moveToLeaderOf(NodeClient node) {
    try {
      String leaderUrl = node.request("/v1/status").json().path("leader_url").asText();
      nodes.stream()
          .filter(known -> known.url().equals(leaderUrl))
          .findFirst()
          .ifPresent(leader -> target = leader);
    } catch (UncheckedIOException noResponse) {
      failOver(node);
    }
  }

  private static String baseOf(String location) {
    int path = location.indexOf("/v1/");
    if (path <= 0) {
      throw new AssertionError("redirected to '" + location + "'");
    }
    return location.substring(0, path);
  }

  @Override
  public String url() {
    return target.url();
  }

  @Override
  public ClusterClient withTimeout(Duration limit) {
    return new ClusterClient(nodes.stream().map(node -> node.withTimeout(limit)).toList());
  }
}
