package io.quorate.it.manual;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.it.support.util.Eventually;
import java.util.List;

/** Follows the page on repair, up to the rebuild, in a cluster with {@code FAILOVER=manual}. */
public final class RepairRunbook {
  public static final String PAGE = "docs/operate/repair.md";
  public static final String STATUS = "quorate status";
  public static final String LOWER_QUORUM = "\"write_quorum\":1";
  public static final String RESET_QUORUM = "\"write_quorum\":\"auto\"";
  public static final String PROMOTE = "quorate promote";

  private final OperatedCluster cluster;
  private final Terminal terminal;

  public RepairRunbook(OperatedCluster cluster) {
    this.cluster = cluster;
    this.terminal = cluster.open();
  }

  /** Leaves node 2 as the leader, so the later requests to node 0 go through a follower. */
  public void follow() {
    promoteAfterTheLeaderHasFailed();
    lowerTheQuorumInAnOutage();
  }

  private void promoteAfterTheLeaderHasFailed() {
    cluster.put(0, "confirmed", "");
    cluster.kill(0);
    assertThat(terminal.attempt(block(STATUS)).printed()).contains("found no leader");

    terminal.run(block(PROMOTE));

    assertThat(cluster.client(2).value("confirmed", "consistency=confirmed")).isPresent();
    cluster.start(0);
    cluster.awaitReady(cluster.nodes());
    assertThat(cluster.client(0).status().path("role").asText()).isEqualTo("follower");
  }

  /** Half of the nodes fail, rounded down: the most with which the leader keeps its read lease. */
  private void lowerTheQuorumInAnOutage() {
    List<Integer> failed =
        cluster.size() == 3 ? List.of(1) : cluster.nodes().subList(3, cluster.size());
    failed.forEach(cluster::kill);
    assertThat(terminal.run(block(STATUS))).contains("serving");

    terminal.run(block(LOWER_QUORUM));

    assertThat(setting("write_quorum")).isEqualTo(1);
    cluster.put(0, "during the outage", "");

    failed.forEach(cluster::start);
    cluster.awaitReady(cluster.nodes());
    terminal.run(block(RESET_QUORUM));

    assertThat(setting("write_quorum")).isEqualTo(cluster.size() / 2);
    Eventually.asserted(
        () ->
            assertThat(cluster.client(2).status().path("failures_tolerated").asInt())
                .isEqualTo((cluster.size() - 1) / 2));
  }

  private int setting(String name) {
    return cluster.client(2).request("/v1/config").json().path(name).asInt();
  }

  private static ShellBlock block(String text) {
    return ShellBlock.of(PAGE, text);
  }
}
