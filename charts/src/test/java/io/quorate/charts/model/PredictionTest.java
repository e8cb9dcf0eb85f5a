package io.quorate.charts.model;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import io.quorate.charts.Sweeps;
import io.quorate.charts.Topology;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class PredictionTest {
  private static final int DRAWS = 200_000;

  @ParameterizedTest
  @CsvSource({"1,250,216.5", "2,400,382", "3,550,550", "4,700,718", "5,850,883.5"})
  void predictionForFiveFollowersMatchesThePublishedMeanAndMedian(
      int quorum, double meanUs, double medianUs) {
    Prediction prediction = Sweeps.prediction(quorum, 5, 100, 1000);
    assertThat(prediction.mean()).isCloseTo(meanUs, within(1e-9));
    assertThat(prediction.quantile(0.5)).isCloseTo(medianUs, within(0.5));
  }

  @Test
  @Tag("soak")
  void predictionAgreesWithMonteCarlo() {
    long seed = System.nanoTime();
    System.out.println("PredictionTest seed " + seed);
    Random random = new Random(seed);
    for (int followers : new int[] {1, 3, 5, 8}) {
      double[][] waits = new double[followers][DRAWS];
      for (int draw = 0; draw < DRAWS; draw++) {
        double[] delays = random.doubles(followers, 100, 1000).sorted().toArray();
        for (int quorum = 1; quorum <= followers; quorum++) {
          waits[quorum - 1][draw] = delays[quorum - 1];
        }
      }
      for (int quorum = 1; quorum <= followers; quorum++) {
        assertAgrees(Sweeps.prediction(quorum, followers, 100, 1000), waits[quorum - 1], seed);
      }
    }
  }

  private static void assertAgrees(Prediction prediction, double[] waits, long seed) {
    String which = prediction + ", seed " + seed;
    double mean = Arrays.stream(waits).average().orElseThrow();
    assertThat(prediction.mean()).as(which).isCloseTo(mean, within(4.0));
    Arrays.sort(waits);
    double apart = 0;
    for (int draw = 0; draw < DRAWS; draw++) {
      double cumulative = prediction.cumulative(waits[draw]);
      apart = Math.max(apart, Math.abs(cumulative - (draw + 0.5) / DRAWS));
    }
    // Kolmogorov-Smirnov: exceeded by chance once in about ten million comparisons.
    assertThat(apart).as(which).isLessThan(2.9 / Math.sqrt(DRAWS));
    for (double share : new double[] {0.5, 0.9, 0.99}) {
      double drawn = waits[(int) (share * DRAWS)];
      assertThat(prediction.cumulative(drawn)).as(which).isCloseTo(share, within(0.007));
    }
  }

  @Test
  void monteCarloCheckRejectsThePredictionOfAnotherQuorum() {
    Random random = new Random(7);
    double[] waits =
        random
            .doubles(DRAWS)
            .map(any -> random.doubles(5, 100, 1000).sorted().toArray()[2])
            .toArray();
    assertThatThrownBy(() -> assertAgrees(Sweeps.prediction(2, 5, 100, 1000), waits, 7))
        .isInstanceOf(AssertionError.class);
  }

  @Test
  void firstAndLastOfManyFollowersMatchTheirClosedForms() {
    for (int followers : new int[] {1, 2, 5, 40, 1000}) {
      for (double x : new double[] {0.001, 0.2, 0.5, 0.93, 0.9999}) {
        assertThat(Sweeps.prediction(1, followers, 0, 1).cumulative(x))
            .isCloseTo(1 - Math.pow(1 - x, followers), within(1e-9));
        assertThat(Sweeps.prediction(followers, followers, 0, 1).cumulative(x))
            .isCloseTo(Math.pow(x, followers), within(1e-9));
      }
    }
  }

  @Test
  void quantileIsTheInverseOfTheDistribution() {
    for (int quorum = 1; quorum <= 9; quorum++) {
      Prediction prediction = Sweeps.prediction(quorum, 9, 50, 3000);
      for (double share = 0.001; share < 1; share += 0.037) {
        double us = prediction.quantile(share);
        assertThat(prediction.cumulative(us)).isCloseTo(share, within(1e-9));
      }
      assertThat(prediction.quantile(0)).isCloseTo(50, within(1e-6));
      assertThat(prediction.quantile(1)).isCloseTo(3000, within(1e-6));
    }
  }

  @Test
  void constantDelayIsPredictedExactly() {
    Prediction prediction = Sweeps.prediction(2, 3, 400, 400);
    assertThat(prediction.mean()).isEqualTo(400);
    assertThat(prediction.quantile(0.99)).isEqualTo(400);
    assertThat(prediction.cumulative(399.9)).isZero();
    assertThat(prediction.cumulative(400)).isEqualTo(1);
  }

  @Test
  void predictionRefusesAnImpossibleQuorumOrDelayRange() {
    assertThatThrownBy(() -> Sweeps.prediction(0, 5, 0, 1))
        .isInstanceOf(IllegalArgumentException.class);
    assertThatThrownBy(() -> Sweeps.prediction(6, 5, 0, 1))
        .isInstanceOf(IllegalArgumentException.class);
    assertThatThrownBy(() -> Sweeps.prediction(1, 5, 2, 1))
        .isInstanceOf(IllegalArgumentException.class);
  }

  @Test
  @Tag("slow")
  void predictionForUnequalLinksAgreesWithMonteCarlo() {
    long seed = System.nanoTime();
    Random random = new Random(seed);
    List<Topology.Link> links =
        List.of(
            new Topology.Link(0.1, 0.4),
            new Topology.Link(0.3, 1),
            new Topology.Link(0, 0.9),
            new Topology.Link(2, 2.5));
    for (int quorum = 1; quorum <= links.size(); quorum++) {
      double[] waits = new double[DRAWS];
      for (int draw = 0; draw < DRAWS; draw++) {
        double[] delays = new double[links.size()];
        Arrays.setAll(
            delays,
            link -> 1000 * random.nextDouble(links.get(link).minMs(), links.get(link).maxMs()));
        Arrays.sort(delays);
        waits[draw] = delays[quorum - 1];
      }
      assertAgrees(new Prediction(quorum, 1, new Topology(null, links)), waits, seed);
    }
  }

  @Test
  void constantDelaysOfUnequalLinksArePredictedExactly() {
    Prediction prediction =
        new Prediction(
            2,
            1,
            new Topology(
                null,
                List.of(
                    new Topology.Link(80, 80), new Topology.Link(1, 1), new Topology.Link(5, 5))));

    assertThat(prediction.mean()).isCloseTo(5_000, within(1e-6));
    assertThat(prediction.quantile(0.5)).isEqualTo(5_000);
  }

  @Test
  @Tag("slow")
  void predictionWithZonesAndRoundTripsAgreesWithMonteCarlo() {
    assertAgreesWithZones("a,a,b,b,c");
  }

  @ParameterizedTest
  @Tag("soak")
  @ValueSource(strings = {",a,a,,b", "a,a,a,,b", "a,b,c,d,e"})
  void predictionAgreesWithMonteCarloInOtherLayoutsOfZones(String names) {
    assertAgreesWithZones(names);
  }

  private static void assertAgreesWithZones(String names) {
    long seed = System.nanoTime();
    Random random = new Random(seed);
    List<Double> roundTripsMs = List.of(0.0, 0.2, 0.3, 0.6);
    Topology topology =
        Topology.uniform(4, 0, 1)
            .withRoundTrips(roundTripsMs)
            .withZones(List.of(names.split(",", -1)));
    for (int quorum = 1; quorum <= 2; quorum++) {
      double[] waits = new double[DRAWS];
      for (int draw = 0; draw < DRAWS; draw++) {
        TreeMap<Double, String> replies = new TreeMap<>();
        for (int link = 0; link < 4; link++) {
          replies.put(
              1000 * (random.nextDouble() + roundTripsMs.get(link)), topology.zone(link + 1));
        }
        Set<String> reached = new HashSet<>(List.of(topology.zone(0)));
        for (int count = 0; count < quorum || reached.size() < 2; count++) {
          Map.Entry<Double, String> reply = replies.pollFirstEntry();
          waits[draw] = reply.getKey();
          reached.add(reply.getValue());
          reached.remove("");
        }
      }
      assertAgrees(new Prediction(quorum, 2, topology), waits, seed);
    }
  }
}
