package io.quorate.it.membership;

import static io.quorate.it.membership.Members.assertFollowers;
import static io.quorate.it.membership.Members.change;
import static io.quorate.it.membership.Members.members;
import static io.quorate.it.membership.Members.planWithLongTimeouts;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.it.Nodes;
import io.quorate.it.support.client.Access;
import io.quorate.it.support.client.Response;
import io.quorate.it.support.cluster.Cluster;
import io.quorate.it.support.cluster.ClusterPlan;
import io.quorate.it.support.cluster.NodeHandle;
import io.quorate.it.support.util.JarRun;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Membership changes that are rejected or cannot complete leave the cluster unchanged. */
@Tag("soak")
final class MembersRefusedIT {

  @RegisterExtension private final Nodes nodes = new Nodes();

  @Test
  void impossibleChangesAreRefusedInOneLine() throws Exception {
    Cluster cluster = nodes.processes(ClusterPlan.withDisks(1));
    NodeHandle leader = cluster.leader();
    NodeHandle follower = cluster.follower(1);
    assertRefused(leader, "remove=nobody:1", 400, "no node of this cluster has this id or URL");
    assertRefused(leader, "add=" + follower.url(), 409, "is in this cluster already");
    assertRefused(leader, "add=" + leader.url(), 409, "is in this cluster already");
    assertRefused(leader, "remove=" + leader.id(), 409, "this node leads");
    assertRefused(leader, "remove=" + follower.id(), 409, "0 followers would be left");
    assertFollowers(leader, follower);

    JarRun command =
        JarRun.ofServer(
            Access.commandEnvironment(), "members", follower.url(), "--remove=" + follower.id());
    assertThat(command.exitStatus()).isEqualTo(1);
    assertThat(command.printed().lines()).singleElement().asString().contains("MIN_WRITE_QUORUM");
  }

  private static void assertRefused(NodeHandle leader, String query, int status, String reason) {
    Response refused = leader.client().changeMembers(query);
    assertThat(refused.status()).as("%s: %s", query, refused).isEqualTo(status);
    assertThat(refused.json().path("outcome").asText()).isEqualTo("not_applied");
    assertThat(refused.detail().lines()).singleElement().asString().contains(reason);
  }

  @Test
  void inMemoryClusterRejectsMembershipChanges() {
    Cluster cluster = nodes.processes(ClusterPlan.of(2));
    assertRefused(cluster.leader(), "remove=" + cluster.follower(1).id(), 409, "DATA_DIR");
    assertFollowers(cluster.leader(), cluster.follower(1), cluster.follower(2));
  }

  @Test
  void unreachableNodeOrAliasOfAMemberIsNotAdded() {
    ClusterPlan plan = planWithLongTimeouts(1);
    Cluster cluster = nodes.processes(plan);
    NodeHandle unreachable = nodes.unstarted("silent", plan);
    assertRefused(
        cluster.leader(), "add=" + unreachable.url() + "&timeout=2s", 409, unreachable.id());
    String alias = cluster.follower(1).url().replace("127.0.0.1", "localhost");
    assertRefused(cluster.leader(), "add=" + alias, 409, "under another name");
    assertFollowers(cluster.leader(), cluster.follower(1));
    assertThat(cluster.leader().client().put("key", "value", "w=all").status()).isEqualTo(200);
  }

  @Test
  void nodeThatDoesNotCatchUpStaysALearnerAndCanBeRemoved() {
    ClusterPlan plan = planWithLongTimeouts(1);
    Cluster cluster = nodes.processes(plan);
    NodeHandle leader = cluster.leader();
    Members.slowDownCatchUp(leader);
    NodeHandle learner = nodes.joiningNode(plan);

    Response late = leader.client().changeMembers("add=" + learner.url() + "&timeout=5s");

    assertThat(late.status()).as("%s", late).isEqualTo(503);
    assertThat(late.json().path("outcome").asText()).isEqualTo("unknown");
    assertThat(late.detail()).contains(learner.url(), "has not caught up yet");
    assertThat(leader.client().switchover(learner.url(), "").detail()).contains("still a learner");
    learner.kill();
    assertThat(members(leader)).contains("learner " + learner.url()).hasSize(3);
    assertThat(leader.client().put("key", "without it", "w=all").status()).isEqualTo(200);
    assertRefused(
        leader, "remove=" + cluster.follower(1).id(), 409, learner.id() + " has not caught up yet");
    change(leader, "remove=" + learner.url());
    assertFollowers(leader, cluster.follower(1));
  }
}
