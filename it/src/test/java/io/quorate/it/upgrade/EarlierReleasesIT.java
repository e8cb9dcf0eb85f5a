package io.quorate.it.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.quorate.it.Nodes;
import io.quorate.it.support.client.Response;
import io.quorate.it.support.cluster.Cluster;
import io.quorate.it.support.cluster.ClusterPlan;
import io.quorate.it.support.cluster.Leadership;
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
      "upgrade all nodes to 2.0 first, by way of 1.6 if they are older, or stop all nodes and start"
          + " this release on the same directories";

  /** The newest release that cannot read the messages of this one. */
  private static final Release WITH_OTHER_FORMAT = Release.V1_2;

  @RegisterExtension private final Nodes nodes = new Nodes();

  @Test
  void earlierLeaderIsRefusedAndTheNodeFollowsItAgainWithTheLastRelease() {
    Cluster cluster = startWithAValue(Release.V1_6);
    ProcessNode hasty = upgradeOneFollowerInVain(cluster);

    restart(List.of(hasty), Releases.LAST);

    NodeHandle leader = cluster.awaitSettled().leader();
    assertThat(leader.client().put("next", "value", "w=2").status()).isEqualTo(200);
    for (String key : List.of("key", "next")) {
      Eventually.asserted(
          () -> assertThat(hasty.client().value(key, "consistency=local")).contains("value"));
    }
  }

  @ParameterizedTest
  @Tag("soak")
  @EnumSource(names = {"V0_2", "V1_0", "V1_1", "V1_2", "V1_3", "V1_4", "V1_5", "V1_6"})
  void everyRefusedReleaseIsUpgradedByWayOfTheLastOne(Release earlier) {
    Cluster cluster = startWithAValue(earlier);
    ProcessNode hasty = upgradeOneFollowerInVain(cluster);

    restart(List.of(hasty), earlier == Release.V1_6 ? Releases.LAST : Release.V1_6);
    if (earlier != Release.V1_6) {
      cluster = Releases.changeAll(cluster, Release.V1_6);
    }
    for (Release next : List.of(Releases.LAST, Release.THIS)) {
      cluster = Releases.changeAll(cluster, next);
    }
    assertHasTheValue(cluster);
  }

  /** Returns the follower, which refuses its leader and names the steps. */
  private static ProcessNode upgradeOneFollowerInVain(Cluster cluster) {
    ProcessNode hasty = (ProcessNode) cluster.follower(1);
    restart(List.of(hasty), Release.THIS);
    Eventually.asserted(() -> assertThat(hasty.printedSinceStart()).contains(STEPS));
    assertThat(hasty.client().readiness().status()).isEqualTo(503);
    return hasty;
  }

  /** A node of 1.6 can follow, because its replies are like those of this release. */
  @Test
  void earlierFollowerGetsNoVoteFromAnUpgradedNode() {
    Cluster cluster = Releases.start(nodes, Release.THIS, Release.THIS, ClusterPlan.withDisks(2));
    NodeHandle earlier = cluster.follower(1);
    ProcessNode upgraded = (ProcessNode) cluster.follower(2);
    Releases.change(cluster, earlier, Release.V1_6);
    assertThat(cluster.leader().client().put("key", "value", "w=2").status()).isEqualTo(200);
    JsonNode vote = upgraded.client().status().required("granted_epoch");
    cluster.leader().kill();

    assertThat(earlier.client().promote("timeout=3s").status()).isNotEqualTo(200);
    assertThat(upgraded.printedSinceStart()).contains(STEPS);
    assertThat(upgraded.client().status().required("granted_epoch")).isEqualTo(vote);
    assertThat(Leadership.isLeader(earlier)).isFalse();

    // The same two nodes suffice for an election if the upgraded one is the candidate.
    Eventually.asserted(() -> assertThat(upgraded.client().promote("").status()).isEqualTo(200));
    assertThat(upgraded.client().value("key", "")).contains("value");
  }

  @Test
  void nodeWithAnotherFormatCanNeitherJoinNorFollow() {
    Cluster cluster = Releases.start(nodes, Release.THIS, Release.THIS);
    NodeHandle joining =
        Releases.node(nodes, "joining", WITH_OTHER_FORMAT, Releases.PLAN.variablesOfFollower());
    Response added = cluster.leader().client().changeMembers("add=" + joining.url());
    assertThat(added.status()).isEqualTo(409);
    assertThat(added.detail()).contains(STEPS);

    ProcessNode follower = (ProcessNode) cluster.follower(1);
    follower.kill();
    follower.wipe();
    follower.runFrom(WITH_OTHER_FORMAT.jar());
    follower.start();
    Eventually.asserted(
        () ->
            assertThat(cluster.awaitLeader().followerStatus(follower).path("problem").asText())
                .contains(STEPS));
  }

  @Test
  void stoppedClusterStartsWithThisRelease() {
    stoppedClusterOfEveryReleaseStartsWithThisOne(Release.V1_6);
  }

  @ParameterizedTest
  @Tag("soak")
  @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "THIS")
  void stoppedClusterOfEveryReleaseStartsWithThisOne(Release earlier) {
    Cluster cluster = startWithAValue(earlier);
    restart(cluster.nodes(), Release.THIS);
    assertHasTheValue(cluster.awaitSettled());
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
