package io.quorate.core.story;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Failovers on slow disks and distant links. All times are virtual. */
final class SlowFailoverTest {
  private static final int SEEDS = Integer.getInteger("quorate.failoverSeeds", 6);

  /** The link slows down gradually, so that the first leader stays. */
  private static SlowCluster cluster(int size, long roundTripMillis, long seed)
      throws ReflectiveOperationException {
    SlowCluster cluster = new SlowCluster(size, seed);
    cluster.roundTripMillis = roundTripMillis / 2;
    cluster.run(1_000);
    cluster.roundTripMillis = roundTripMillis;
    cluster.run(2_000);
    return cluster;
  }

  @ParameterizedTest(name = "{0} nodes, round trip {1} ms, fsync {2} ms")
  @CsvSource({
    "3,0,700",
    "5,0,700",
    "7,0,1500",
    "3,0,3000",
    "5,200,700",
    "3,1000,0",
    "7,1000,0",
    "3,1000,700",
    "5,1000,700",
    "7,1200,1000"
  })
  void failoverTakesOneEpoch(int size, long roundTripMillis, long fsyncMillis)
      throws ReflectiveOperationException {
    for (int seed = 0; seed < SEEDS; seed++) {
      SlowCluster cluster = cluster(size, roundTripMillis, seed);
      cluster.fsyncMillis = fsyncMillis;
      cluster.variation = 0.3;
      cluster.crashLeader(seed % 2 == 0);

      assertThat(cluster.millisUntilConfirmedWrite())
          .as("seed %d", seed)
          .isLessThan(3_000 + 8 * (roundTripMillis + fsyncMillis));
      cluster.run(4_000);
      assertThat(cluster.latestEpoch()).as("seed %d", seed).isEqualTo(2);
    }
  }

  /** Half for the last heartbeat and the pre-vote each; the vote, heartbeat, snapshot and write. */
  @Test
  void failoverTakesAReadLeaseAndFiveRoundTrips() throws ReflectiveOperationException {
    for (int seed = 0; seed < SEEDS; seed++) {
      SlowCluster cluster = cluster(3, 200, seed);
      cluster.crashLeader(true);

      long timersAndFsyncs = 150;
      assertThat(cluster.millisUntilConfirmedWrite())
          .as("seed %d", seed)
          .isLessThan(840 + 5 * 200 + timersAndFsyncs);
    }
  }

  @Test
  void closedConnectionsDoNotDeposeADistantLeader() throws ReflectiveOperationException {
    SlowCluster cluster = cluster(3, 200, 0);
    for (int round = 0; round < 10; round++) {
      cluster.nodes.forEach(
          each -> each.node().peers().onDisconnected(each.node().state().votedFor()));
      cluster.nodes.forEach(StoryNode::tick);
      assertThat(cluster.nodes.get(1).node().view().leaderAddress()).isPresent();
      cluster.run(300);
    }
    assertThat(cluster.latestEpoch()).isEqualTo(1);
  }

  @Test
  void longOutageDoesNotDelayTheElection() throws ReflectiveOperationException {
    SlowCluster cluster = cluster(3, 0, 0);
    cluster.nodes.get(1).crash();
    cluster.crashLeader(true);
    cluster.run(120_000);
    cluster.nodes.get(1).start();

    long readLeaseAfterRestart = 2_100;
    assertThat(cluster.millisUntilConfirmedWrite()).isLessThan(readLeaseAfterRestart + 700);
  }
}
