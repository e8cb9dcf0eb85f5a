package io.quorate.loadgen.engine.sweep.quorate;

import io.quorate.charts.Sweep;
import io.quorate.client.http.NodeUrl;
import io.quorate.loadgen.engine.client.HttpClient;
import io.quorate.loadgen.engine.cluster.LinkDelays;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The delay that the leader injects: that of its own configuration, or another for a while. A
 * caller that changes the delay must call {@link #restore} afterwards.
 */
final class InjectedDelay {

  private static final int ATTEMPTS = 3;
  private static final Duration PAUSE = Duration.ofMillis(200);

  private final HttpClient client;
  private final NodeUrl leader;
  private final LinkDelays own;
  private final Supplier<NodeUrl> currentLeader;

  /**
   * The delays that the leader has confirmed; null after a change that may or may not have been
   * applied.
   */
  private @Nullable LinkDelays current;

  /** The node that the last attempt to restore the delay was sent to. */
  private NodeUrl restoredAt;

  /**
   * @param own the leader's own delays, which {@link #restore} sets again
   * @param currentLeader finds the node that leads now
   */
  InjectedDelay(
      HttpClient client, NodeUrl leader, LinkDelays own, Supplier<NodeUrl> currentLeader) {
    this.client = client;
    this.leader = leader;
    this.own = own;
    this.currentLeader = currentLeader;
    this.current = own;
    this.restoredAt = leader;
  }

  /** Makes the leader inject its own delay, or none. Returns why that failed, or null. */
  @Nullable String set(Sweep.Delay wanted) {
    return wanted == Sweep.Delay.INJECTED ? restore() : set(LinkDelays.NONE);
  }

  /** Makes the leader inject these delays. Returns why that failed, or null. */
  @Nullable String set(LinkDelays wanted) {
    String failure = wanted.equals(current) ? null : wanted.apply(client, leader);
    current = failure == null ? wanted : null;
    return failure;
  }

  /**
   * Restores the cluster's own delay, in a few attempts, even if the leader has changed. Returns
   * why that failed, or null.
   */
  @Nullable String restore() {
    String failure = set(own);
    for (int attempt = 1; failure != null && attempt < ATTEMPTS; attempt++) {
      LockSupport.parkNanos(PAUSE.toNanos());
      restoredAt = currentLeader.get();
      failure = restored().apply(client, restoredAt);
    }
    current = failure == null ? own : null;
    return failure;
  }

  /** A new leader inherits the common delay only. */
  private LinkDelays restored() {
    return restoredAt.equals(leader) ? own : new LinkDelays(own.common(), Map.of());
  }

  /** The command that a person can type to restore the delay. */
  String restoreCommand() {
    return "curl -X PATCH -H 'Content-Type: application/json' -d '"
        + restored().json().replace("'", "'\\''")
        + "' "
        + restoredAt
        + "/v1/config";
  }
}
