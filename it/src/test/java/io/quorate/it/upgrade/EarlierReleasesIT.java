package io.quorate.it.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.it.Nodes;
import io.quorate.it.support.client.Response;
import io.quorate.it.support.cluster.Cluster;
import io.quorate.it.support.cluster.NodeHandle;
import io.quorate.it.support.cluster.Replicas;
import io.quorate.it.support.process.ProcessNode;
import io.quorate.it.support.util.Eventually;
import io.quorate.it.upgrade.Releases.Release;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The nodes of releases before the last one, and both ways to upgrade them. */
@ExtendWith(ReleasedJars.class)
final class EarlierReleasesIT {

  private static final String STEPS =
      "upgrade all nodes to 1.6 first and then to 2.0, or stop all nodes and start this release"
          + " on the same directories";

  /** The newest release that has another message format than this one. */
  private static final Release REFUSED = Release.V1_2;

  @RegisterExtension private final Nodes nodes = new Nodes();

  @Test
  void earlierLeaderIsRefusedAndItsClusterIsUpgradedByWayOfTheLastRelease() {
    everyRefusedReleaseIsUpgradedByWayOfTheLastOne(REFUSED);
  }

  @ParameterizedTest
  @Tag("soak")
  @EnumSource(names = {"V0_1", "V0_2", "V1_0", "V1_1"})
  void everyRefusedReleaseIsUpgradedByWayOfTheLastOne(Release earlier) {
    Cluster cluster = startWithAValue(earlier);
    ProcessNode hasty = (ProcessNode) cluster.follower(1);
    restart(List.of(hasty), Release.THIS);
    Eventually.asserted(() -> assertThat(hasty.printedSinceStart()).contains(STEPS));
    assertThat(hasty.client().readiness().status()).isEqualTo(503);

    restart(List.of(hasty), Release.V1_6);
    for (Release next : List.of(Release.V1_6, Releases.LAST, Release.THIS)) {
      cluster = Releases.changeAll(cluster, next);
    }
    assertHasTheValue(cluster);
  }

  @Test
  void earlierNodeCanNeitherJoinNorFollow() {
    Cluster cluster = Releases.start(nodes, Release.THIS, Release.THIS);
    NodeHandle joining =
        Releases.node(nodes, "joining", REFUSED, Releases.PLAN.variablesOfFollower());
    Response added = cluster.leader().client().changeMembers("add=" + joining.url());
    assertThat(added.status()).isEqualTo(409);
    assertThat(added.detail()).contains(STEPS);

    ProcessNode follower = (ProcessNode) cluster.follower(1);
    follower.kill();
    follower.wipe();
    follower.runFrom(REFUSED.jar());
    follower.start();
    Eventually.asserted(
        () ->
            assertThat(cluster.awaitLeader().followerStatus(follower).path("problem").asText())
                .contains(STEPS));
  }

  @Test
  void stoppedClusterStartsWithThisRelease() {
    stoppedClusterOfEveryReleaseStartsWithThisOne(REFUSED);
  }

  @ParameterizedTest
  @Tag("soak")
  @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "THIS")
  void stoppedClusterOfEveryReleaseStartsWithThisOne(Release earlier) {
    Cluster cluster = startWithAValue(earlier);
    restart(cluster.nodes(), Release.THIS);
    assertHasTheValue(cluster.awaitSettled());
  }

  /** No node refuses them, because they have the message format of this release. */
  @ParameterizedTest
  @Tag("soak")
  @EnumSource(names = {"V1_3", "V1_4", "V1_5", "V1_6"})
  void releaseWithTheSameMessagesLosesNoData(Release earlier) {
    assertHasTheValue(Releases.changeAll(startWithAValue(earlier), Release.THIS));
  }

  private Cluster startWithAValue(Release release) {
    Cluster cluster = Releases.start(nodes, release, release);
    assertThat(cluster.leader().client().put("key", "value", "w=2").status()).isEqualTo(200);
    return cluster;
  }

  /** Stops all of these nodes before it starts any. */
  private static void restart(List<NodeHandle> stopped, Release release) {
    for (NodeHandle node : stopped) {
      node.terminate();
      node.awaitExit();
      ((ProcessNode) node).runFrom(release.jar());
    }
    stopped.forEach(NodeHandle::start);
  }

  private static void assertHasTheValue(Cluster cluster) {
    assertThat(cluster.leader().client().value("key", "")).contains("value");
    assertThat(cluster.leader().client().put("next", "value", "w=2").status()).isEqualTo(200);
    Replicas.assertConverged(cluster);
  }
}
