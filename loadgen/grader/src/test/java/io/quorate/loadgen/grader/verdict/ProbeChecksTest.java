package io.quorate.loadgen.grader.verdict;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.charts.Audit;
import io.quorate.charts.EnumNames;
import io.quorate.charts.Topology;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Judges simulated stores, on idle and on overloaded machines. */
final class ProbeChecksTest {
  private static final Topology DELAYS = Topology.uniform(5, 0, 1_000);
  private static final int SEEDS = Integer.getInteger("quorate.targetRuns", 1) * 10;

  /** Each request takes a constant time and an exponentially distributed one. */
  private record Machine(
      double writeMs, double perFollowerMs, double noiseMs, boolean readsFollowers) {
    static final Machine IDLE = new Machine(10, 1, 5, true);
  }

  private static List<Probe> probes(WaitModel.Kind kind, Machine machine, long seed) {
    SplittableRandom random = new SplittableRandom(seed);
    return IntStream.range(0, 75).mapToObj(at -> probe(kind, machine, 1 + at % 5, random)).toList();
  }

  private static Probe probe(
      WaitModel.Kind kind, Machine machine, int quorum, SplittableRandom random) {
    double[] arrivals = random.doubles(5, 0, 1_000).toArray();
    switch (kind) {
      case SEQUENTIAL, SEQUENTIAL_ALL -> Arrays.parallelPrefix(arrivals, Double::sum);
      case SHARED_DELAY -> Arrays.fill(arrivals, arrivals[0]);
      default -> {}
    }
    double[] sorted = Arrays.stream(arrivals).sorted().toArray();
    double waitMs =
        switch (kind) {
          case FOLLOWS_QUORUM, SEQUENTIAL, SHARED_DELAY -> sorted[quorum - 1];
          case WAITS_FOR_ALL, SEQUENTIAL_ALL -> sorted[4];
          case WAITS_FOR_NONE -> 0;
          case FIXED_ORDER -> Arrays.stream(arrivals, 0, quorum).max().orElseThrow();
          case COUNTS_LEADER -> quorum == 1 ? 0 : sorted[quorum - 2];
          case IGNORES_QUORUM -> sorted[2];
        };
    double latencyMs =
        waitMs
            + machine.writeMs
            + quorum * machine.perFollowerMs
            + machine.noiseMs * random.nextExponential();
    double readMs = 2 + machine.noiseMs * random.nextExponential();
    List<String> lacking =
        IntStream.range(0, 5)
            .filter(at -> machine.readsFollowers && arrivals[at] > latencyMs + readMs)
            .mapToObj(at -> "follower" + at)
            .toList();
    return new Probe(
        quorum,
        "key",
        latencyMs,
        readMs,
        machine.readsFollowers ? 5 - lacking.size() : 0,
        lacking,
        "status 200");
  }

  @ParameterizedTest
  @EnumSource
  void namesWhatTheLeaderWaitsFor(WaitModel.Kind kind) {
    // These two come close to a correct store with much overhead, which has the benefit of the
    // doubt.
    boolean subtle = kind == WaitModel.Kind.FIXED_ORDER || kind == WaitModel.Kind.SHARED_DELAY;
    assertThat(findings(kind, Machine.IDLE))
        .filteredOn(finding -> !finding.equals(EnumNames.of(kind)))
        .isSubsetOf("unexplained")
        .hasSizeLessThanOrEqualTo(subtle ? SEEDS / 20 : 0);
  }

  @ParameterizedTest
  @EnumSource(names = {"FOLLOWS_QUORUM", "WAITS_FOR_ALL", "WAITS_FOR_NONE", "SEQUENTIAL"})
  void latencyAloneUsuallySuffices(WaitModel.Kind kind) {
    assertThat(findings(kind, new Machine(10, 1, 5, false)))
        .filteredOn(finding -> !finding.equals(EnumNames.of(kind)))
        .isSubsetOf("unexplained")
        .hasSizeLessThanOrEqualTo(SEEDS / 10);
  }

  /** One for each seed, from 0. */
  private static List<String> findings(WaitModel.Kind kind, Machine machine) {
    return IntStream.range(0, SEEDS)
        .mapToObj(seed -> LatencyCheck.judge(DELAYS, probes(kind, machine, seed)).finding())
        .toList();
  }

  @Test
  @Tag("slow")
  void correctStoreIsNotAccusedOnAnyMachine() {
    for (int seed = 0; seed < 20 * SEEDS; seed++) {
      SplittableRandom random = new SplittableRandom(-seed);
      Machine machine =
          new Machine(
              Math.pow(5_000, random.nextDouble()),
              Math.pow(500, random.nextDouble()),
              Math.pow(2_000, random.nextDouble()),
              random.nextBoolean());
      List<Probe> probes = probes(WaitModel.Kind.FOLLOWS_QUORUM, machine, seed);
      assertThat(List.of(LatencyCheck.judge(DELAYS, probes), QuorumCheck.judge(DELAYS, probes)))
          .as("seed %s, %s", seed, machine)
          .noneMatch(verdict -> verdict.outcome() == Audit.Outcome.FAIL);
    }
  }

  @ParameterizedTest
  @CsvSource({"1,true", "1,false", "0,false"})
  void leaderThatWaitsForOneFixedFollowerIsNamedUnlessThatOneIsFast(int share, boolean first) {
    for (int seed = 0; seed < SEEDS; seed++) {
      SplittableRandom random = new SplittableRandom(seed);
      List<Probe> probes = new ArrayList<>();
      for (int at = 0; at < 75; at++) {
        int quorum = 1 + at % 5;
        double fixedMs = share * random.nextDouble(1_000);
        double[] others =
            random.doubles(4, 0, 1_000).map(ms -> first ? fixedMs + ms : ms).toArray();
        double[] sorted = Arrays.stream(others).sorted().toArray();
        double waitMs = quorum == 1 ? fixedMs : Math.max(fixedMs, sorted[quorum - 2]);
        List<String> lacking =
            IntStream.range(0, 4)
                .filter(n -> others[n] > waitMs + 15)
                .mapToObj(n -> Snapshot.follower(n < 2 ? n + 1 : n + 2))
                .toList();
        probes.add(new Probe(quorum, "key", waitMs + 10, 5, 5 - lacking.size(), lacking, ""));
      }
      Audit.Verdict found = LatencyCheck.judge(DELAYS, probes);
      assertThat(found.finding().equals("fixed_follower"))
          .as("seed %s: %s", seed, found)
          .isEqualTo(share > 0);
      assertThat(found.summary().contains("follower3 had each")).isEqualTo(share > 0);
    }
  }

  /** The delay of follower n is {@code firstMs + (n - 1) * stepMs}. */
  @ParameterizedTest
  @CsvSource({"50,0", "500,0", "3000,0", "166,166", "500,80", "100,20"})
  void constantDelaysAreNamedAndFailNoStore(int firstMs, int stepMs) {
    List<Probe> probes = new ArrayList<>();
    for (int at = 0; at < 75; at++) {
      int quorum = 1 + at % 5;
      List<String> lacking =
          IntStream.rangeClosed(quorum + 1, stepMs == 0 ? 0 : 5)
              .mapToObj(Snapshot::follower)
              .toList();
      double latencyMs = firstMs + (quorum - 1) * stepMs + 5 + at % 3;
      probes.add(new Probe(quorum, "key", latencyMs, 3, 5 - lacking.size(), lacking, ""));
    }
    Audit.Verdict verdict = LatencyCheck.judge(DELAYS, probes);
    assertThat(verdict.summary()).contains("The delays are constant");
    assertThat(verdict.outcome()).isNotEqualTo(Audit.Outcome.FAIL);
    if (stepMs == 0) {
      assertThat(LatencyCheck.judge(Topology.uniform(5, firstMs, firstMs), probes).summary())
          .contains("The delays are constant");
    }
  }

  @Test
  void narrowerRangeIsNotCalledConstant() {
    List<Probe> probes = probes(WaitModel.Kind.FOLLOWS_QUORUM, Machine.IDLE, 1);
    assertThat(LatencyCheck.judge(Topology.uniform(5, 0, 20_000), probes).summary())
        .doesNotContain("constant");
  }

  @Test
  void busySpellDuringOneQuorumDoesNotSpoilTheVerdict() {
    SplittableRandom random = new SplittableRandom(1);
    Machine busy = new Machine(10, 1, 600, true);
    List<Probe> probes =
        IntStream.range(0, 75)
            .mapToObj(
                at ->
                    probe(
                        WaitModel.Kind.FOLLOWS_QUORUM,
                        at < 15 ? busy : Machine.IDLE,
                        1 + at / 15,
                        random))
            .toList();
    assertThat(LatencyCheck.judge(DELAYS, probes).outcome()).isEqualTo(Audit.Outcome.PASS);
  }

  @Test
  void followersThatBlockReadsAreNotTakenForOverhead() {
    SplittableRandom random = new SplittableRandom(1);
    List<Probe> probes = new ArrayList<>();
    for (int at = 0; at < 200; at++) {
      double[] arrivals = random.doubles(5, 0, 1_000).sorted().toArray();
      double waitMs = arrivals[at % 5];
      probes.add(
          new Probe(1 + at % 5, "key", waitMs + 30, arrivals[4] - waitMs + 30, 5, List.of(), ""));
    }
    assertThat(LatencyCheck.judge(DELAYS, probes).finding()).isEqualTo("follows_quorum");
    assertThat(QuorumCheck.judge(DELAYS, probes).finding()).isEqualTo("reads_blocked");
  }

  @Test
  void callsThatBlockTheLeaderAreNotTakenForDelaysInTurn() {
    SplittableRandom random = new SplittableRandom(1);
    List<Probe> probes = new ArrayList<>();
    for (int at = 0; at < 75; at++) {
      double firstMs = random.doubles(5, 0, 1_000).min().orElseThrow();
      probes.add(new Probe(1 + at % 5, "key", firstMs + 5 * 450, 10, 5, List.of(), ""));
    }
    probes.set(0, probes.get(0).fasterBy(4 * 450));
    assertThat(LatencyCheck.judge(DELAYS, probes).finding()).isEqualTo("unexplained");
  }

  @Test
  void callsThatBlockTheLeaderAreNotTakenForWaitingForUnreachableFollowers() {
    for (int callMs = 130; callMs <= 190; callMs += 5) {
      SplittableRandom random = new SplittableRandom(callMs);
      List<Probe> probes = new ArrayList<>();
      for (int at = 0; at < 75; at++) {
        double firstMs = random.doubles(5, 0, 1_000).min().orElseThrow();
        probes.add(new Probe(1 + at % 5, "key", firstMs + 5 * callMs, 10, 0, List.of(), ""));
      }
      assertThat(LatencyCheck.judge(DELAYS, probes).finding())
          .as("calls of %s ms", callMs)
          .isEqualTo("unexplained");
    }
  }

  @ParameterizedTest
  @EnumSource(names = {"WAITS_FOR_NONE", "COUNTS_LEADER"})
  void shortfallsNameTheMistakeWhenTimingCannot(WaitModel.Kind kind) {
    assertThat(
            LatencyCheck.judge(Topology.uniform(5, 0, 1), probes(kind, Machine.IDLE, 1)).finding())
        .isEqualTo(EnumNames.of(kind));
  }

  @Test
  void writeIsShortOnlyIfTheOtherFollowersAreFewerThanItsQuorum() {
    assertThat(Probe.leavesShort(List.of("a", "b"), 5, 3)).isFalse();
    assertThat(Probe.leavesShort(List.of("a", "b"), 5, 4)).isTrue();
    assertThat(Probe.leavesShort(List.of(), 5, 5)).isFalse();
  }

  @Test
  void wrongDelayInTheFileIsNoMistakeOfTheStore() {
    for (double declaredMs : new double[] {100, 330, 600, 2_000, 10_000}) {
      assertThat(
              LatencyCheck.judge(
                      Topology.uniform(5, 0, declaredMs),
                      probes(WaitModel.Kind.FOLLOWS_QUORUM, Machine.IDLE, 1))
                  .outcome())
          .as("%s ms", declaredMs)
          .isEqualTo(Audit.Outcome.INCONCLUSIVE);
    }
  }

  @Test
  void delayThatIsFarOffIsNamed() {
    List<Probe> probes = probes(WaitModel.Kind.FOLLOWS_QUORUM, Machine.IDLE, 1);
    for (double declaredMs : new double[] {1, 100, 10_000}) {
      assertThat(LatencyCheck.judge(Topology.uniform(5, 0, declaredMs), probes).finding())
          .as("%s ms", declaredMs)
          .isEqualTo("delay_mismatch");
    }
    List<Probe> constant =
        IntStream.range(0, 75)
            .mapToObj(at -> new Probe(1 + at % 5, "key", 900 + at % 7, 3, 5, List.of(), ""))
            .toList();
    assertThat(LatencyCheck.judge(DELAYS, constant).finding()).isEqualTo("delay_mismatch");
  }

  @Test
  void overheadThatHidesAMistakeDoesNotPassTheStore() {
    List<Probe> probes =
        probes(WaitModel.Kind.WAITS_FOR_NONE, new Machine(3_000, 0, 2_000, true), 1);
    assertThat(LatencyCheck.judge(DELAYS, probes).finding()).isEqualTo("delay_too_short");
    assertThat(QuorumCheck.judge(DELAYS, probes).finding()).isEqualTo("delay_too_short");
  }
}
