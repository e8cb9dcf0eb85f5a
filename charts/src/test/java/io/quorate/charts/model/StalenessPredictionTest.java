package io.quorate.charts.model;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import java.util.Arrays;
import java.util.Random;
import org.junit.jupiter.api.Test;

final class StalenessPredictionTest {
  private static final int DRAWS = 100_000;
  private static final double WIDTH = 900;

  @Test
  void predictionAgreesWithMonteCarlo() {
    long seed = System.nanoTime();
    System.out.println("StalenessPredictionTest seed " + seed);
    Random random = new Random(seed);
    for (int followers : new int[] {1, 3, 5}) {
      for (int quorum = 1; quorum <= followers; quorum++) {
        assertAgrees(
            new StalenessPrediction(quorum, followers, WIDTH), drawn(random, quorum, followers));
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
    assertThatThrownBy(() -> assertAgrees(new StalenessPrediction(2, 5, WIDTH), times))
        .isInstanceOf(AssertionError.class);
  }

  @Test
  void quantileIsTheInverseOfTheShare() {
    StalenessPrediction prediction = new StalenessPrediction(2, 5, WIDTH);
    assertThat(prediction.quantile(0.4)).isZero();
    for (double share : new double[] {0.5, 0.9, 0.99}) {
      assertThat(prediction.cumulative(prediction.quantile(share))).isCloseTo(share, within(1e-6));
    }
  }

  @Test
  void nobodyIsStaleOnceAllFollowersHaveConfirmed() {
    StalenessPrediction all = new StalenessPrediction(5, 5, WIDTH);
    assertThat(all.staleShare()).isZero();
    assertThat(all.mean()).isZero();
    assertThat(all.quantile(0.99)).isZero();
  }
}
