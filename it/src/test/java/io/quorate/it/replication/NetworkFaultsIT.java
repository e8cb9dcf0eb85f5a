package io.quorate.it.replication;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.it.Nodes;
import io.quorate.it.support.client.NodeClient;
import io.quorate.it.support.client.WriteResult;
import io.quorate.it.support.container.ContainerCluster;
import io.quorate.it.support.container.ContainerNode;
import io.quorate.it.support.container.EngineNetwork;
import io.quorate.it.support.container.OnContainers;
import io.quorate.it.support.util.Timed;
import io.quorate.it.support.workload.FaultWorkload;
import java.util.List;
import java.util.function.BiFunction;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Nodes are cut off from the replication network, while clients still reach all of them. */
@OnContainers
final class NetworkFaultsIT {

  @RegisterExtension private final Nodes nodes = new Nodes();

  @Test
  @Tag("soak")
  void followerReconnectedAtItsOldAddressCatchesUp() {
    disconnectAndRejoinAt((peerNetwork, address) -> address);
  }

  @Test
  @Tag("soak")
  void followerReconnectedAtANewAddressIsFoundByNameAndCatchesUp() {
    disconnectAndRejoinAt(
        (peerNetwork, address) -> {
          String other = peerNetwork.addressFromTheEnd(7);
          assertThat(other).isNotEqualTo(address);
          return other;
        });
  }

  /**
   * @param choice picks the address to reconnect at, given the old one
   */
  private void disconnectAndRejoinAt(BiFunction<EngineNetwork, String, String> choice) {
    ContainerCluster cluster = nodes.containers(FaultWorkload.plan(3), 1);
    EngineNetwork peerNetwork = cluster.peerNetworks().get(0);
    ContainerNode cut = cluster.follower(2);
    String address = choice.apply(peerNetwork, peerNetwork.addressOf(cut.containerId()));
    try (FaultWorkload clients = FaultWorkload.start(cluster, 0, 1, 2)) {
      clients.prepareForFault();
      cutOff(cluster, clients, cut);

      cut.connectAt(address, peerNetwork);

      assertThat(peerNetwork.addressOf(cut.containerId())).isEqualTo(address);
      awaitRecovery(cluster, clients, cut);
      clients.stopAndCheck();
    }
  }

  /**
   * The followers swap first after the leader has noticed that both are gone, then before it can
   * notice.
   */
  @Test
  @Tag("soak")
  void followersThatSwapAddressesKeepTheirIdentitiesAndCatchUp() {
    ContainerCluster cluster = nodes.containers(FaultWorkload.plan(3).with("WRITE_QUORUM", "1"), 1);
    EngineNetwork peerNetwork = cluster.peerNetworks().get(0);
    ContainerNode one = cluster.follower(1);
    ContainerNode other = cluster.follower(2);
    String addressOfOne = peerNetwork.addressOf(one.containerId());
    String addressOfOther = peerNetwork.addressOf(other.containerId());
    try (FaultWorkload clients = FaultWorkload.start(cluster, 0, 1)) {
      clients.prepareForFault();
      one.disconnect(peerNetwork);
      other.disconnect(peerNetwork);
      cluster.awaitState(one, "probing");
      cluster.awaitState(other, "probing");
      clients.awaitConfirmed(200);

      one.connectAt(addressOfOther, peerNetwork);
      other.connectAt(addressOfOne, peerNetwork);

      assertThat(peerNetwork.addressOf(one.containerId())).isEqualTo(addressOfOther);
      assertThat(peerNetwork.addressOf(other.containerId())).isEqualTo(addressOfOne);
      awaitRecovery(cluster, clients, one, other);
      one.disconnect(peerNetwork);
      other.disconnect(peerNetwork);
      one.connectAt(addressOfOne, peerNetwork);
      other.connectAt(addressOfOther, peerNetwork);
      assertThat(peerNetwork.addressOf(one.containerId())).isEqualTo(addressOfOne);
      assertThat(peerNetwork.addressOf(other.containerId())).isEqualTo(addressOfOther);
      awaitRecovery(cluster, clients, one, other);
      clients.stopAndCheck();
    }
  }

  @Test
  void leaderCutOffFromTwoOfFiveFollowersConfirmsByThreeButNotByFour() {
    ContainerCluster cluster = nodes.containers(FaultWorkload.plan(5), 2);
    EngineNetwork farNetwork = cluster.peerNetworks().get(1);
    List<ContainerNode> cut = List.of(cluster.follower(4), cluster.follower(5));
    NodeClient leader = cluster.leader().client();
    try (FaultWorkload clients = FaultWorkload.start(cluster, 1, 2, 3)) {
      clients.prepareForFault();
      cluster.leader().disconnect(farNetwork);

      WriteResult four = leader.put("four", "before the leader knows", "w=4&timeout=1s");
      assertThat(four.outcome()).isEqualTo("unconfirmed");
      assertThat(four.acknowledged()).isEqualTo(3);
      Timed.run(
          "the leader noticed that it is cut off from two after",
          () -> cut.forEach(follower -> cluster.awaitState(follower, "probing")));
      assertThat(leader.put("four", "once it does", "w=4").outcome()).isEqualTo("not_applied");
      for (int near = 1; near <= 3; near++) {
        cluster.awaitState(cluster.follower(near), "streaming");
      }
      clients.awaitConfirmed(200);
      cut.forEach(follower -> clients.awaitReads(follower, 20));
      assertThat(canConnect(cluster.follower(4), cluster.follower(5))).isTrue();
      assertThat(canConnect(cluster.leader(), cluster.follower(4))).isFalse();

      cluster.leader().connect(farNetwork);

      awaitRecovery(cluster, clients, cut.toArray(ContainerNode[]::new));
      assertThat(leader.put("four", "by four again", "w=4").status()).isEqualTo(200);
      clients.stopAndCheck();
    }
  }

  private static boolean canConnect(ContainerNode from, ContainerNode to) {
    String address = to.id().replace(':', '/');
    return from.run("timeout", "2", "bash", "-c", "exec 3<>/dev/tcp/" + address).getExitCode() == 0;
  }

  /**
   * Disconnects the follower. Waits until the leader has detected that, {@code w=all} writes have
   * failed with both outcomes, and the follower has still served local reads.
   */
  private static void cutOff(
      ContainerCluster cluster, FaultWorkload clients, ContainerNode follower) {
    EngineNetwork peerNetwork = cluster.peerNetworks().get(0);
    follower.disconnect(peerNetwork);
    assertThat(peerNetwork.isConnected(follower.containerId())).isFalse();
    Timed.run("the leader noticed after", () -> cluster.awaitState(follower, "probing"));
    clients.awaitFailureByAll("unconfirmed");
    clients.awaitFailureByAll("not_applied");
    clients.awaitConfirmed(200);
    clients.awaitReads(follower, 20);
  }

  private static void awaitRecovery(
      ContainerCluster cluster, FaultWorkload clients, ContainerNode... followers) {
    Timed.run(
        "the leader streamed again after",
        () -> List.of(followers).forEach(back -> cluster.awaitState(back, "streaming")));
    clients.awaitConfirmedByAll(20);
    clients.awaitConfirmed(100);
  }
}
