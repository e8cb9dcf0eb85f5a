package io.quorate.replication;

import static io.quorate.replication.ThreeNodes.TIMEOUT_NANOS;
import static io.quorate.replication.ThreeNodes.join;
import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.quorate.core.Node;
import io.quorate.core.data.Attributes;
import io.quorate.core.data.EpochState;
import io.quorate.core.data.JointConfig;
import io.quorate.core.data.Key;
import io.quorate.core.data.Leadership;
import io.quorate.core.data.Membership;
import io.quorate.core.data.Mutation;
import io.quorate.core.data.ProcessIdentity;
import io.quorate.core.data.QuorumPolicy;
import io.quorate.core.data.Receipt;
import io.quorate.core.data.RequestId;
import io.quorate.core.data.SnapshotHead;
import io.quorate.core.data.Zoning;
import io.quorate.core.feed.WatchedKeys;
import io.quorate.core.kv.Waiter;
import io.quorate.core.message.Append;
import io.quorate.core.message.Heartbeat.SharedSettings;
import io.quorate.core.message.LeaderHealth;
import io.quorate.core.message.LeaderHeartbeat;
import io.quorate.core.message.LeaderHeartbeat.Floors;
import io.quorate.core.message.LeaderHeartbeat.Mandate;
import io.quorate.core.message.LeaderHeartbeat.Origin;
import io.quorate.core.message.LeaderHeartbeat.Progress;
import io.quorate.core.message.Pull;
import io.quorate.core.message.QuorumMarks;
import io.quorate.core.message.SnapshotChunk;
import io.quorate.core.message.VoteRequest;
import io.quorate.peer.format.Bytes;
import io.quorate.peer.format.LeaderInfo;
import io.quorate.peer.format.ReplicationFormat;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/**
 * Well-framed peer messages with odd contents do not stop a node, at once or when it leads later.
 */
final class OddPeerMessagesTest {

  private static final int SEEDS = Integer.getInteger("quorate.odd.seeds", 100);
  private static final int MESSAGES = 60;
  private static final long[] EXTREMES = {
    Long.MIN_VALUE, -1, 0, 63, 64, 255, Integer.MAX_VALUE, 1L << 61, Long.MAX_VALUE
  };

  private final Set<String> outcomes = new HashSet<>();

  @Test
  void noMessageStopsTheNode() {
    for (int seed = 1; seed <= SEEDS; seed++) {
      var loops = new TestLoops(1);
      LoopbackNode node = loops.node("node", seed).follow();
      try {
        new Sender(seed, node).run();
      } catch (RuntimeException failure) {
        throw new AssertionError("seed " + seed, node.failure.getNow(failure));
      } finally {
        loops.close();
      }
    }
    assertThat(outcomes)
        .contains("hello 200", "append 200", "snapshot 200", "grant 200", "pull 200", "led")
        .contains("hello 400", "append 400", "snapshot 400", "grant 400", "pull 400");
  }

  private final class Sender {

    private final SplittableRandom random;
    private final LoopbackNode node;
    private final NodeDriver driver;
    private final ProcessIdentity process;
    private Leadership leadership = new Leadership(1, 7);

    Sender(long seed, LoopbackNode node) {
      this.random = new SplittableRandom(seed);
      this.node = node;
      this.driver = node.driver();
      this.process = driver.core().process();
    }

    void run() {
      for (int sent = 0; sent < MESSAGES; sent++) {
        ByteBuf body = Unpooled.buffer();
        String path = writeMessage(body);
        var response = join(driver.services().onReplication(path, null, "0", body));
        response.body().release();
        outcomes.add(path + " " + response.status());
        leadership = join(driver.onLoop(this::useState));
      }
      join(driver.stop());
    }

    /**
     * Runs what depends on the received state, and returns the leadership that the node accepts.
     */
    private Leadership useState() {
      Node core = driver.core();
      long now = System.nanoTime();
      if (random.nextInt(20) == 0) {
        core.operator().promote(true, now + TIMEOUT_NANOS, outcome -> {}, now);
      }
      core.tick(now);
      driver.refreshRole();
      core.feed()
          .next(core.state().history().beginning(), WatchedKeys.withPrefix(Key.of("")), 1 << 10);
      if (node.serves()) {
        outcomes.add("led");
        node.leader().write(ThreeNodes.request("k0", "v", 0, Waiter.NONE));
      }
      Leadership voted = core.state().votedFor();
      return voted.epoch() == 0 || random.nextInt(12) == 0
          ? new Leadership(voted.epoch() + 1, random.nextInt(8))
          : voted;
    }

    private Origin origin() {
      if (random.nextInt(4) == 0) {
        return Origin.FOUNDED;
      }
      return random.nextBoolean() ? Origin.ELECTED_UNCLEAN : Origin.ELECTED;
    }

    private String writeMessage(ByteBuf out) {
      switch (random.nextInt(12)) {
        case 0, 1, 2 -> {
          var heartbeat =
              new LeaderHeartbeat(
                  new Mandate(leadership, number(2), origin()),
                  process,
                  new Progress(number(12), number(12), 0),
                  new Floors(number(12), number(12)),
                  new SharedSettings(1, 0),
                  LeaderHealth.UNREPORTED,
                  QuorumMarks.NONE);
          var info = new LeaderInfo("peer", node.url(), members(), null, (int) number(3), false);
          ReplicationFormat.writeHeartbeat(
              out, new ReplicationFormat.HeartbeatMessage(heartbeat, info, number(2)));
          return ReplicationFormat.HEARTBEAT;
        }
        case 3, 4, 5 -> {
          ReplicationFormat.writeAppendHead(
              out, new Append(leadership, process, number(12), number(12), List.of()));
          Bytes.writeMutations(out, mutations());
          return ReplicationFormat.APPEND;
        }
        case 6, 7, 8 -> {
          var epoch =
              new EpochState(oddLeadership(), number(12), random.nextBoolean(), false, List.of());
          var head =
              new SnapshotHead(
                  leadership,
                  number(2),
                  number(12),
                  number(3),
                  number(12),
                  epoch,
                  random.nextBoolean());
          ReplicationFormat.writeSnapshot(
              out,
              new SnapshotChunk(head, process, (int) number(2), random.nextBoolean(), mutations()));
          return ReplicationFormat.SNAPSHOT;
        }
        case 9 -> {
          ReplicationFormat.writeVoteRequest(
              out,
              new VoteRequest(oddLeadership(), leadership, random.nextBoolean(), 1, 0, number(4)));
          return ReplicationFormat.VOTE;
        }
        case 10 -> {
          ReplicationFormat.writePull(
              out, new Pull(leadership, process, number(2), (int) number(2), number(12), true));
          return ReplicationFormat.PULL;
        }
        default -> {
          ReplicationFormat.writeInvite(out, oddLeadership());
          return ReplicationFormat.INVITE;
        }
      }
    }

    private Leadership oddLeadership() {
      return new Leadership(mostly(leadership.epoch()), leadership.id());
    }

    /** Each URL is the node's own or malformed, so that the node contacts nothing else. */
    private Membership members() {
      int size = 1 + random.nextInt(3);
      List<String> urls = new ArrayList<>(Collections.nCopies(size, node.url()));
      if (random.nextInt(8) == 0) {
        urls.set(0, random.nextBoolean() ? "" : "://");
      }
      var config =
          new JointConfig(
              number(3), 1 + number(size), 1 + number(size), (int) mostly(-1), (int) mostly(-1));
      var policy =
          new QuorumPolicy(
              number(2),
              number(3),
              1 + (int) number(3),
              QuorumPolicy.Mode.of(random.nextInt(3)).orElseThrow(),
              random.nextBoolean());
      return new Membership(
          urls,
          (int) mostly(0),
          (int) number(3),
          mostly(0),
          mostly(0),
          config,
          policy,
          Zoning.NONE);
    }

    private List<Mutation> mutations() {
      List<Mutation> mutations = new ArrayList<>();
      for (int writes = random.nextInt(3); writes > 0; writes--) {
        long last = 3 + number(12);
        for (int after = random.nextInt(3); after >= 0; after--) {
          Receipt receipt =
              random.nextInt(4) > 0
                  ? null
                  : new Receipt(
                      new RequestId.Text("r" + number(2)),
                      new Receipt.Fingerprint(1, 2),
                      (int) number(3),
                      number(3));
          var attributes =
              new Attributes(
                  (int) number(3),
                  number(2),
                  random.nextBoolean(),
                  (int) mostly(after),
                  receipt,
                  receipt != null && random.nextBoolean());
          mutations.add(
              new Mutation(
                  Key.of("k" + random.nextInt(3)),
                  random.nextBoolean() ? null : new byte[1],
                  mostly(leadership.epoch()),
                  mostly(last - after),
                  attributes));
        }
      }
      return mutations;
    }

    private long number(int bound) {
      return mostly(random.nextInt(bound));
    }

    private long mostly(long usual) {
      return switch (random.nextInt(40)) {
        case 0 -> EXTREMES[random.nextInt(EXTREMES.length)];
        case 1 -> usual + random.nextInt(-2, 3);
        default -> usual;
      };
    }
  }
}
