package io.quorate.it.strain;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.client.http.Transport;
import io.quorate.it.support.client.Access;
import io.quorate.it.support.client.NodeClient;
import io.quorate.it.support.client.WriteResult;
import io.quorate.it.support.util.Eventually;
import io.quorate.it.support.workload.ClusterClient;
import io.quorate.it.support.workload.LoadThreads;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/** Renews a lock throughout a round and its recovery, and reports each result to a checker. */
final class LockHolder implements AutoCloseable {

  private static final String KEY = "lock";

  /**
   * Covers the replacement of a degraded leader on a busy machine. The lock has no grace period,
   * with which the cluster could excuse itself by declaring an outage.
   */
  static final Duration TTL = Duration.ofSeconds(20);

  private static final String VALUE = "holder";
  private static final String QUERY = "ttl=" + TTL.toSeconds() + "s";
  private static final Duration INTERVAL = Duration.ofMillis(200);

  /** A little more than the default WRITE_TIMEOUT_MS. */
  static final Duration TIMEOUT = Duration.ofSeconds(6);

  /** Not shared, so that the clients of the strains cannot take the holder's connections. */
  private final Transport transport = new Transport(Access.adminCredentials().forClient());

  private final LoadThreads renewer = new LoadThreads();
  private final ClusterClient anyNode;
  private final LockChecker checker;
  private volatile @Nullable NodeClient forwarder;

  LockHolder(StrainedCluster cluster, LockChecker checker) {
    this(cluster.nodes().stream().map(node -> node.client().url()).toList(), checker);
  }

  LockHolder(List<String> urls, LockChecker checker) {
    this.checker = checker;
    this.anyNode = ClusterClient.of(urls.stream().map(this::clientOf).toList());
  }

  private NodeClient clientOf(String url) {
    return new NodeClient(url).over(transport).withTimeout(TIMEOUT);
  }

  /** Acquires the lock, which needs space in the store, and begins to renew it. */
  void start() {
    Eventually.asserted(() -> assertThat(anyNode.put(KEY, VALUE, QUERY).status()).isEqualTo(200));
    checker.onAcquired(System.nanoTime());
    renewer.start(
        () -> {
          while (!renewer.isStopping()) {
            renew(QUERY);
            LockSupport.parkNanos(INTERVAL.toNanos());
          }
        });
  }

  /** Sends all further renewals to this follower, even if they fail there. */
  void renewThrough(String url) {
    forwarder = clientOf(url).forwarding();
  }

  /** Ends with a long renewal, so that the lock does not expire while replicas are compared. */
  void stop() {
    renewer.requestStop();
    renewer.await(StrainedCluster.LIMIT);
    Eventually.asserted(() -> assertThat(renew("ttl=24h").status()).isIn(200, 412));
  }

  private WriteResult renew(String query) {
    NodeClient follower = forwarder;
    WriteResult result;
    try {
      result = follower == null ? anyNode.write(node -> send(node, query)) : send(follower, query);
    } catch (UncheckedIOException noResponse) {
      result = WriteResult.NO_RESPONSE;
    }
    checker.onRenewal(result, System.nanoTime());
    return result;
  }

  private static WriteResult send(NodeClient node, String query) {
    return WriteResult.of(node.putIfMatch(KEY, VALUE, query, "*"));
  }

  @Override
  public void close() {
    renewer.close();
    transport.abort();
  }
}
