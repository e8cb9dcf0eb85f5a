package io.quorate.it.strain;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.it.support.client.NodeClient;
import io.quorate.it.support.client.Response;
import io.quorate.it.support.util.Eventually;
import java.time.Duration;
import java.util.List;

/**
 * Renews a lock throughout a round, as the clients do. A renewal may fail while there is no leader
 * or no quorum, but never because other clients have taken the memory.
 */
final class LockHolder {

  private static final String KEY = "lock";
  private static final String QUERY = "ttl=24h";
  private static final Duration INTERVAL = Duration.ofMillis(200);

  /** Parts of the details with which a node refuses a request for lack of memory. */
  private static final List<String> SHORTAGES = List.of("memory", "waiting for clients to read");

  private LockHolder() {}

  /** Creates the lock, before any round fills the store. */
  static void acquire(StrainedCluster cluster) {
    Eventually.asserted(
        () -> assertThat(cluster.client().put(KEY, "holder", QUERY).status()).isEqualTo(200));
  }

  static void start(Round round) {
    round.repeat(
        1,
        () -> {
          NodeClient leader = new NodeClient(round.cluster().client().url());
          Response renewal = leader.putIfMatch(KEY, "holder", QUERY, "*");
          assertThat(renewal.status()).as("%s", renewal).isNotIn(412, 429, 507);
          assertThat(renewal.text()).doesNotContain(SHORTAGES);
          round.pause(INTERVAL);
        });
  }
}
