package io.quorate.it.replication;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.it.Nodes;
import io.quorate.it.support.client.NodeClient;
import io.quorate.it.support.client.VersionedValue;
import io.quorate.it.support.client.WriteResult;
import io.quorate.it.support.cluster.Cluster;
import io.quorate.it.support.cluster.ClusterPlan;
import io.quorate.it.support.cluster.FakeLeader;
import io.quorate.it.support.cluster.FakeLeader.Mutation;
import io.quorate.it.support.cluster.FakeLeader.Reply;
import io.quorate.it.support.cluster.NodeHandle;
import io.quorate.it.support.cluster.Replicas;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Writes that reach a follower late, twice or from the wrong leader, sent by a fake leader. */
@Tag("tls")
final class LateWriteIT {

  private static final long EPOCH = 3;
  private static final long LEADERSHIP_ID = 0x5eed;

  @RegisterExtension private final Nodes nodes = new Nodes();

  @Test
  void lateWriteDoesNotOverwriteANewerOne() {
    Cluster cluster =
        nodes.processes(ClusterPlan.of(2).everywhere("CLUSTER_TOKEN", FakeLeader.TOKEN));
    NodeHandle follower = cluster.follower(1);
    NodeClient leader = cluster.leader().client();
    WriteResult older = leader.put("key", "older", "w=2");
    WriteResult newer = leader.put("key", "newer", "w=2");
    FakeLeader fakeLeader = new FakeLeader(follower);
    Reply known = fakeLeader.probe();
    assertThat(known.lastVersion()).isEqualTo(newer.version());

    Reply reply =
        fakeLeader.append(known, new Mutation(older.epoch(), older.version(), "key", "late"));

    assertThat(reply.verdict()).isEqualTo(FakeLeader.ACCEPTED);
    assertThat(reply.acknowledged()).containsExactly(older.version());
    assertThat(follower.client().get("key", "consistency=local"))
        .contains(new VersionedValue("newer", newer.epoch(), newer.version()));
    Replicas.assertConverged(cluster);
  }

  @Test
  void followerAcknowledgesButSkipsOvertakenWrites() {
    NodeHandle follower = nodes.follower();
    FakeLeader fakeLeader = new FakeLeader(follower);
    Reply state = fakeLeader.heartbeat(EPOCH, LEADERSHIP_ID);
    assertThat(state.verdict()).isEqualTo(FakeLeader.ACCEPTED);

    fakeLeader.append(state, put(3, "key", "third"));
    assertThat(follower.client().get("key", "consistency=local"))
        .contains(new VersionedValue("third", EPOCH, 3));
    Reply late = fakeLeader.append(state, put(2, "key", "second"));
    assertThat(late.acknowledged()).containsExactly(2L);
    assertThat(late.appliedVersion()).isZero();
    assertThat(follower.client().get("key", "consistency=local"))
        .contains(new VersionedValue("third", EPOCH, 3));
    Reply twice = fakeLeader.append(state, put(1, "other", "first"), put(3, "key", "third twice"));
    assertThat(twice.acknowledged()).containsExactly(1L, 3L);
    assertThat(twice.appliedVersion()).isEqualTo(3);
    assertThat(follower.client().get("key", "consistency=local"))
        .contains(new VersionedValue("third", EPOCH, 3));
    assertThat(follower.client().status().path("arrivals").toString())
        .isEqualTo("{\"received\":3,\"out_of_order\":2,\"skipped\":1}");

    fakeLeader.append(state, put(4, "key", "fourth"));
    assertThat(follower.client().get("key", "consistency=local"))
        .contains(new VersionedValue("fourth", EPOCH, 4));
  }

  @Test
  void latePutDoesNotRestoreADeletedKey() {
    NodeHandle follower = nodes.follower();
    FakeLeader fakeLeader = new FakeLeader(follower);
    Reply state = fakeLeader.heartbeat(EPOCH, LEADERSHIP_ID);
    fakeLeader.append(state, put(1, "key", "first"));
    assertThat(follower.client().get("key", "consistency=local")).isPresent();

    fakeLeader.append(state, new Mutation(EPOCH, 3, "key", null));
    assertThat(follower.client().get("key", "consistency=local")).isEmpty();
    Reply late = fakeLeader.append(state, put(2, "key", "late"));

    assertThat(late.acknowledged()).containsExactly(2L);
    assertThat(late.appliedVersion()).isEqualTo(3);
    assertThat(follower.client().get("key", "consistency=local")).isEqualTo(Optional.empty());
  }

  @Test
  void followerRefusesWritesOfAnotherLeadershipOrForAnotherProcess() {
    NodeHandle follower = nodes.follower();
    FakeLeader fakeLeader = new FakeLeader(follower);
    Reply state = fakeLeader.heartbeat(EPOCH, LEADERSHIP_ID);
    fakeLeader.append(state, put(1, "key", "first"));

    for (Reply sender :
        new Reply[] {
          withLeadership(state, EPOCH - 1, LEADERSHIP_ID),
          withLeadership(state, EPOCH, LEADERSHIP_ID + 1)
        }) {
      Reply refusal = fakeLeader.append(sender, put(2, "key", "of another"));
      assertThat(refusal.verdict()).isEqualTo(FakeLeader.OTHER_LEADERSHIP);
      assertThat(refusal.epoch()).isEqualTo(EPOCH);
    }
    Reply otherBoot =
        new Reply(
            0,
            state.incarnation(),
            state.boot() + 1,
            EPOCH,
            LEADERSHIP_ID,
            0,
            0,
            state.acknowledged());
    assertThat(fakeLeader.append(otherBoot, put(2, "key", "for another")).verdict())
        .isEqualTo(FakeLeader.OTHER_PROCESS);
    assertThat(follower.client().get("key", "consistency=local"))
        .contains(new VersionedValue("first", EPOCH, 1));
  }

  private static Reply withLeadership(Reply state, long epoch, long leadershipId) {
    return new Reply(
        state.verdict(),
        state.incarnation(),
        state.boot(),
        epoch,
        leadershipId,
        state.appliedVersion(),
        state.lastVersion(),
        state.acknowledged());
  }

  private static Mutation put(long version, String key, String value) {
    return new Mutation(EPOCH, version, key, value);
  }
}
