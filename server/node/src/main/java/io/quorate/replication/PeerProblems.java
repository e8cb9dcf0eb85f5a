package io.quorate.replication;

import io.quorate.cluster.HttpUrl;
import io.quorate.cluster.Identity;
import io.quorate.core.data.Disk;
import io.quorate.core.data.Membership;
import io.quorate.core.message.Heartbeat;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Logs conflicts between this node and the nodes that contact it, and keeps the latest one for
 * {@code /readyz}. Owned by the core's loop.
 */
final class PeerProblems {

  private static final Logger LOG = LoggerFactory.getLogger(PeerProblems.class);

  /** A problem is logged at most once per period, and forgotten if it does not recur within one. */
  private static final long PERIOD_NANOS = TimeUnit.MINUTES.toNanos(1);

  private static final int MAX_LOGGED_PER_PERIOD = 16;

  private final Identity identity;
  private final Map<String, Long> loggedNanos = new HashMap<>();
  private @Nullable String latest;
  private long latestNanos;

  PeerProblems(Identity identity) {
    this.identity = identity;
  }

  void report(String problem, long nowNanos) {
    latest = problem.replaceAll("\\p{Cntrl}", " "); // parts of the text come from the other node
    latestNanos = nowNanos;
    loggedNanos.values().removeIf(logged -> nowNanos - logged > PERIOD_NANOS);
    if (loggedNanos.size() < MAX_LOGGED_PER_PERIOD
        && loggedNanos.putIfAbsent(latest, nowNanos) == null) {
      LOG.warn(latest);
    }
  }

  /** Null if no problem was reported lately. */
  @Nullable String latest(long nowNanos) {
    return nowNanos - latestNanos > PERIOD_NANOS ? null : latest;
  }

  /**
   * Reports that this node, which is in no cluster yet, is missing from its own {@code
   * CLUSTER_URLS}.
   */
  void checkOwnList(long nowNanos) {
    List<HttpUrl> urls = identity.clusterUrls();
    boolean listed = urls.stream().anyMatch(url -> url.matches(identity.nodeUrl()));
    if (!urls.isEmpty() && !listed && latest(nowNanos) == null) {
      report(
          "NODE_URL "
              + identity.nodeUrl()
              + " is not in CLUSTER_URLS: correct one of them, or add this node to the running cluster with the members command",
          nowNanos);
    }
  }

  /** Reports that this node has a disk, and the heartbeat's sender has none. */
  void checkDisk(Disk disk, Heartbeat heartbeat, long nowNanos) {
    // Only nodes without a disk have no read lease.
    if (disk != Disk.NONE && heartbeat.settings().readLeaseNanos() == 0) {
      report(
          "this node has a disk, and its cluster keeps data in memory only: set DATA_DIR=none on this node",
          nowNanos);
    }
  }

  /**
   * Reports that a candidate for a new cluster's first epoch has a different {@code CLUSTER_URLS}
   * from this node.
   */
  void checkCandidate(String candidate, Membership theirs, long nowNanos) {
    List<HttpUrl> urls = identity.clusterUrls();
    boolean same =
        theirs.urls().size() == urls.size()
            && IntStream.range(0, urls.size())
                .allMatch(node -> theirs.find(urls.get(node).toString()) == node);
    if (!urls.isEmpty() && !same) {
      report(
          candidate
              + " starts a cluster of "
              + String.join(",", theirs.urls())
              + ", which differs from CLUSTER_URLS here: give all nodes the same list in the same order",
          nowNanos);
    }
  }
}
