package io.quorate.it.failover;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.it.Nodes;
import io.quorate.it.support.client.NodeClient;
import io.quorate.it.support.cluster.ClusterPlan;
import io.quorate.it.support.cluster.Replicas;
import io.quorate.it.support.process.ProcessCluster;
import io.quorate.it.support.process.ProcessNode;
import io.quorate.it.support.util.Eventually;
import io.quorate.it.support.util.Unchecked;
import java.net.URI;
import java.nio.file.Files;
import java.util.LinkedHashMap;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * LEASE_MS must be the same on all nodes. A lower value takes effect only once the older read
 * leases have expired.
 */
@Tag("soak")
final class ReadLeaseIT {

  private static final String READ_LEASE = "LEASE_MS";

  /** Outlasts the test. */
  private static final int ENDLESS_MILLIS = 600_000;

  @RegisterExtension private final Nodes nodes = new Nodes();

  @Test
  void followerRestartedWithAShorterReadLeaseIsExcludedFromQuorumsAndHonorsTheLongerOne() {
    ClusterPlan plan = ClusterPlan.withDisks(2).everywhere(READ_LEASE, "" + ENDLESS_MILLIS);
    ProcessCluster cluster = nodes.processes(plan);
    NodeClient leader = cluster.leader().client();
    assertThat(leader.put("key", "by both", "w=2").status()).isEqualTo(200);
    ProcessNode follower = cluster.follower(1);
    follower.kill();
    ProcessNode shorter = withShorterReadLease(plan, follower);

    shorter.start();

    assertThat(shorter.printed().lines().filter(line -> line.contains(READ_LEASE)))
        .as(shorter.printed())
        .singleElement()
        .asString()
        .contains("LEASE_MS was " + ENDLESS_MILLIS + " until now");
    Eventually.asserted(
        () ->
            assertThat(cluster.followerStatus(follower).path("problem").asText())
                .contains(READ_LEASE));
    assertThat(leader.put("key", "by one", "w=1").status()).isEqualTo(200);
    assertThat(leader.put("key", "by none more", "w=2&timeout=300ms").status()).isIn(503, 504);

    // Killed before the longer read lease expires, the follower must still honor that read lease.
    shorter.kill();
    shorter.start();
    assertThat(shorter.printedSinceStart())
        .contains("LEASE_MS was " + ENDLESS_MILLIS + " until now");

    shorter.kill();
    follower.start();
    cluster.awaitStreaming();
    Replicas.assertConverged(cluster);
  }

  @Test
  void followerForgetsTheLongerReadLeaseOnceItHasExpired() {
    ClusterPlan plan = ClusterPlan.withDisks(1).everywhere(READ_LEASE, "1000");
    ProcessNode follower = nodes.processes(plan).follower(1);
    follower.kill();
    byte[] longer = identity(follower);
    ProcessNode shorter = withShorterReadLease(plan, follower);

    shorter.start();
    assertThat(shorter.printedSinceStart()).contains("LEASE_MS was 1000 until now");
    Eventually.asserted(() -> assertThat(identity(follower)).isNotEqualTo(longer));
    shorter.kill();
    shorter.start();

    assertThat(shorter.printedSinceStart()).doesNotContain("LEASE_MS was");
  }

  /** A process with the follower's port and disk, and a read lease of 100 ms. */
  private ProcessNode withShorterReadLease(ClusterPlan plan, ProcessNode follower) {
    Map<String, String> variables =
        new LinkedHashMap<>(plan.everywhere(READ_LEASE, "100").variablesOfFollower());
    variables.put("PORT", "" + URI.create(follower.url()).getPort());
    return nodes.unstarted("shorter-lease", variables, follower.disk());
  }

  private static byte[] identity(ProcessNode node) {
    return Unchecked.get(() -> Files.readAllBytes(node.disk().path().resolve("identity")));
  }
}
