package io.quorate.charts.model;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import io.quorate.charts.Sweeps;
import io.quorate.charts.Topology;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

final class StalenessPredictionTest {
  private static final int DRAWS = 100_000;
  private static final double WIDTH = 900;

  @Test
  @Tag("slow")
  void predictionAgreesWithMonteCarlo() {
    long seed = System.nanoTime();
    System.out.println("StalenessPredictionTest seed " + seed);
    Random random = new Random(seed);
    for (int followers : new int[] {1, 3, 5}) {
      for (int quorum = 1; quorum <= followers; quorum++) {
        assertAgrees(
            new StalenessPrediction(quorum, Topology.uniform(followers, 0, WIDTH / 1000)),
            drawn(random, quorum, followers));
      }
    }
  }

  /** For each draw, how long after the quorum is complete a random follower has the write. */
  private static double[] drawn(Random random, int quorum, int followers) {
    double[] times = new double[DRAWS];
    for (int draw = 0; draw < DRAWS; draw++) {
      double[] delays = random.doubles(followers, 0, WIDTH).toArray();
      double acknowledged = Arrays.stream(delays).sorted().toArray()[quorum - 1];
      times[draw] = Math.max(0, delays[random.nextInt(followers)] - acknowledged);
    }
    Arrays.sort(times);
    return times;
  }

  private static void assertAgrees(StalenessPrediction prediction, double[] times) {
    double stale = Arrays.stream(times).filter(time -> time > 0).count() / (double) DRAWS;
    assertThat(prediction.staleShare()).as("%s", prediction).isCloseTo(stale, within(0.01));
    assertThat(prediction.mean())
        .as("%s", prediction)
        .isCloseTo(Arrays.stream(times).average().orElseThrow(), within(5.0));
    for (double us : new double[] {0, 50, 300, 700}) {
      double share = Arrays.stream(times).filter(time -> time <= us).count() / (double) DRAWS;
      assertThat(prediction.cumulative(us)).as("%s", prediction).isCloseTo(share, within(0.01));
    }
  }

  @Test
  void monteCarloCheckRejectsThePredictionOfAnotherQuorum() {
    double[] times = drawn(new Random(7), 3, 5);
    assertThatThrownBy(
            () ->
                assertAgrees(
                    new StalenessPrediction(2, Topology.uniform(5, 0, WIDTH / 1000)), times))
        .isInstanceOf(AssertionError.class);
  }

  @Test
  void quantileIsTheInverseOfTheShare() {
    StalenessPrediction prediction =
        new StalenessPrediction(2, Topology.uniform(5, 0, WIDTH / 1000));
    assertThat(prediction.quantile(0.4)).isZero();
    for (double share : new double[] {0.5, 0.9, 0.99}) {
      assertThat(prediction.cumulative(prediction.quantile(share))).isCloseTo(share, within(1e-6));
    }
  }

  @Test
  void nobodyIsStaleOnceAllFollowersHaveConfirmed() {
    StalenessPrediction all = new StalenessPrediction(5, Topology.uniform(5, 0, WIDTH / 1000));
    assertThat(all.staleShare()).isZero();
    assertThat(all.mean()).isZero();
    assertThat(all.quantile(0.99)).isZero();
  }

  @Test
  void onlyTheFollowersOverseasAreStaleAfterANearbyQuorum() {
    Topology topology = Sweeps.twoContinents();
    StalenessPrediction prediction = new StalenessPrediction(2, topology);

    assertThat(prediction.staleShare(topology.fastestFirst().get(0))).isZero();
    assertThat(prediction.staleShare(topology.fastestFirst().get(4))).isCloseTo(1, within(1e-9));
    assertThat(prediction.cumulative(70_000)).isCloseTo(0.4, within(1e-9));
    // The later of two nearby followers takes 1.167 ms on average, and one overseas 80 ms.
    assertThat(prediction.mean()).isCloseTo(0.6 * (80_000 - 1_166.7), within(1.0));
    assertThat(prediction.quantile(0.7)).isCloseTo(80_000 - 1_166.7, within(5.0));
  }

  @Test
  void followersWithTheSameConstantDelayAreEquallyLikelyToBeStale() {
    Topology topology = Topology.uniform(4, 5, 5);

    assertThat(new StalenessPrediction(1, topology).staleShare(topology.links().get(0)))
        .isCloseTo(0.75, within(1e-3));
  }

  @Test
  void followerOnARealLinkHasTheWriteAfterHalfOfItsRoundTrip() {
    // Confirmed after 20 ms. The followers have the write after 10, 15 and 50 ms.
    StalenessPrediction prediction =
        new StalenessPrediction(
            1, Topology.uniform(3, 0, 0).withRoundTrips(List.of(20.0, 30.0, 100.0)));

    assertThat(prediction.staleShare()).isCloseTo(1.0 / 3, within(1e-6));
    assertThat(prediction.staleShare(new Topology.Link(30, 30))).isZero();
    assertThat(prediction.mean()).isCloseTo(10_000, within(1.0));
    assertThat(prediction.quantile(0.99)).isCloseTo(30_000, within(1.0));
  }
}
