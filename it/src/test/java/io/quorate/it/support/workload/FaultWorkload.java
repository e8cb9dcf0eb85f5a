package io.quorate.it.support.workload;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.it.support.client.NodeClient;
import io.quorate.it.support.client.Response;
import io.quorate.it.support.client.WriteResult;
import io.quorate.it.support.cluster.Cluster;
import io.quorate.it.support.cluster.ClusterPlan;
import io.quorate.it.support.cluster.NodeHandle;
import io.quorate.it.support.util.Eventually;
import java.util.List;

/**
 * A workload that runs throughout a fault in a cluster of three or more followers. Some clients
 * write with quorums that stay reachable, one writes with {@code w=all}, and every node is read
 * continuously.
 */
public final class FaultWorkload implements AutoCloseable {

  private static final int KEYS = 40;
  private static final int DELETE_PERCENT = 20;
  private static final int WARM_UP_WRITES = 200;
  private static final int LINK_TIMEOUT_MILLIS = 2500;
  private static final int FAULT_WRITE_TIMEOUT_MILLIS = 1500;

  private final Cluster cluster;
  private final History history = new History();
  private final WriteLoad reachableWrites;
  private final WriteLoad fullQuorumWrites;
  private final ReadLoad readers;

  private FaultWorkload(Cluster cluster, List<Integer> quorums) {
    this.cluster = cluster;
    NodeClient leader = cluster.leader().client();
    WriteLoad.Shape some =
        WriteLoad.Shape.of("key-", KEYS, 2, quorums.toArray(Integer[]::new))
            .withDeletes(DELETE_PERCENT);
    WriteLoad.Shape all =
        WriteLoad.Shape.of("key-", KEYS, 1, cluster.followers().size()).withDeletes(DELETE_PERCENT);
    readers = ReadLoad.start(cluster, some, history);
    reachableWrites = WriteLoad.start(leader, some, history);
    fullQuorumWrites = WriteLoad.start(leader, all, history);
  }

  /** A plan with the link timeout that {@link #prepareForFault} relies on. */
  public static ClusterPlan plan(int followers) {
    return ClusterPlan.of(followers).with("LINK_TIMEOUT_MS", Integer.toString(LINK_TIMEOUT_MILLIS));
  }

  /**
   * Starts the workload.
   *
   * @param quorums that stay reachable during the fault
   */
  public static FaultWorkload start(Cluster cluster, Integer... quorums) {
    return new FaultWorkload(cluster, List.of(quorums));
  }

  /**
   * Waits until the nodes have warmed up, and then lowers the write timeout below the link timeout.
   * If a write with a reachable quorum waits for a silent follower, the write then times out before
   * the leader detects the loss, and {@link #stopAndCheck} fails.
   *
   * <p>The warm-up keeps the default timeout, because the JIT compilers of the new JVMs make the
   * first writes several times slower.
   *
   * <p>The default quorum must not need a silent follower. Otherwise back pressure holds the writes
   * with smaller quorums until the leader detects the loss.
   */
  public void prepareForFault() {
    awaitConfirmed(WARM_UP_WRITES);
    String settings = "{\"write_timeout_ms\":" + FAULT_WRITE_TIMEOUT_MILLIS + "}";
    Response response = cluster.leader().client().patchConfig(settings);
    assertThat(response.status()).as(response.text()).isEqualTo(200);
    // Writes in flight still have the default timeout, so they should finish before the fault.
    awaitConfirmedByAll(2);
    awaitConfirmed(10);
  }

  /** Waits for {@code more} further confirmed writes with reachable quorums. */
  public void awaitConfirmed(int more) {
    reachableWrites.awaitConfirmed(more);
  }

  /** Waits for {@code more} further confirmed {@code w=all} writes. */
  public void awaitConfirmedByAll(int more) {
    fullQuorumWrites.awaitConfirmed(more);
  }

  /** Waits until the node has served {@code more} further local reads. */
  public void awaitReads(NodeHandle node, int more) {
    readers.awaitReads(node, more);
  }

  /** Waits until a {@code w=all} write has failed with this outcome. */
  public void awaitFailureByAll(String outcome) {
    Eventually.asserted(
        () ->
            assertThat(fullQuorumWrites.failures())
                .extracting(WriteResult::outcome)
                .contains(outcome));
  }

  /**
   * Stops all clients after the fault has healed. Asserts that no write with a reachable quorum
   * failed, that {@code w=all} writes failed only as {@code not_applied} or {@code unconfirmed},
   * that the nodes have converged, and that the history satisfies the consistency guarantees.
   */
  public void stopAndCheck() {
    reachableWrites.stop();
    fullQuorumWrites.stop();
    readers.stop();
    assertThat(reachableWrites.failures()).isEmpty();
    assertThat(fullQuorumWrites.failures())
        .extracting(WriteResult::outcome)
        .isSubsetOf("not_applied", "unconfirmed");
    HistoryAssertions.assertConvergedAndConsistent(cluster, history);
  }

  @Override
  public void close() {
    reachableWrites.close();
    fullQuorumWrites.close();
    readers.close();
  }
}
