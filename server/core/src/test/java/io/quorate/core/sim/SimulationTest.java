package io.quorate.core.sim;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.core.sim.checks.InvariantViolation;
import io.quorate.core.sim.checks.phases.Overload;
import io.quorate.core.sim.clients.CallAttempts.AfterQueueTimeout;
import io.quorate.core.sim.mutants.DamageMutants;
import io.quorate.core.sim.mutants.OverloadMutants;
import io.quorate.core.sim.mutants.RuleMutants;
import io.quorate.core.sim.world.EventCounts;
import io.quorate.core.sim.world.Scenario;
import io.quorate.core.sim.world.SimEvent;
import io.quorate.core.sim.world.SimWorld;
import io.quorate.mutant.MutantSuite;
import io.quorate.mutant.PinnedSeeds;
import io.quorate.mutant.SeedVariants;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Checks the invariants over many seeds, and that the mutants are caught.
 *
 * <p>{@code -Dquorate.seeds=100000} runs that many seeds, from {@code -Dquorate.firstSeed} or 1 on.
 * {@code -Dquorate.seed=12345} runs only this one, exactly as before, and {@code
 * -Dquorate.trace=true} prints what happens in it. {@link MutantSuite} says how to select mutants.
 */
final class SimulationTest {

  private static final long SEEDS = 100;

  /**
   * By default, only so many seeds have the broad cluster, too. Swarms find more in the same time.
   */
  private static final long BROAD_SEEDS = 50;

  /** By default, so many seeds have an overloaded cluster. */
  private static final long OVERLOAD_SEEDS = 30;

  /** Overloaded seeds with a rare plan, such as very slow disks or an ill-timed restart. */
  private static final List<Long> HARD_OVERLOAD_SEEDS =
      List.of(164L, 193L, 200L, 388L, 609L, 640L, 955L, 1668L, 2102L, 3287L, 3636L, 4565L);

  /** How many seeds to search for an event whose pin is missing or stale. */
  private static final long MAX_SEARCHED_SEEDS = 5_000;

  private static final long MIN_EVENTS = 2_000;

  private final EventCounts total = new EventCounts();
  private final List<String> failures = Collections.synchronizedList(new ArrayList<>());

  @Test
  void promisesHoldInEverySeed() throws IOException {
    Long only = Long.getLong("quorate.seed");
    if (only != null) {
      runSeed(only);
    } else {
      long first = Long.getLong("quorate.firstSeed", 1);
      long seeds = Long.getLong("quorate.seeds", SEEDS);
      long broadSeeds = Long.getLong("quorate.seeds", BROAD_SEEDS);
      LongStream.range(first, first + seeds).parallel().forEach(seed -> run(seed, Scenario.SWARM));
      LongStream.range(first, first + broadSeeds)
          .parallel()
          .forEach(seed -> run(seed, Scenario.BROAD));
      assertThat(failures).isEmpty();
      runSeedsOfMissingEvents();
      assertThat(missingEventsOfFaults()).as("never happened").isEmpty();
      if (seeds >= SEEDS) {
        assertThat(total.missingReactions()).as("never part of a reaction").isEmpty();
      }
    }
    System.out.print(total.table());
    assertThat(failures).isEmpty();
  }

  @Test
  void loadAloneOnlySlowsDown() {
    Long only = Long.getLong("quorate.seed");
    long first = only == null ? Long.getLong("quorate.firstSeed", 1) : only;
    long seeds = only == null ? Long.getLong("quorate.seeds", OVERLOAD_SEEDS) : 1;
    LongStream.range(first, first + seeds).parallel().forEach(seed -> run(seed, Scenario.OVERLOAD));
    if (only == null) {
      HARD_OVERLOAD_SEEDS.parallelStream().forEach(seed -> run(seed, Scenario.OVERLOAD));
    }
    assertThat(failures).isEmpty();
    if (seeds >= OVERLOAD_SEEDS) {
      assertThat(total.missing())
          .as("never happened")
          .doesNotContainAnyElementsOf(SimEvent.OF_OVERLOAD);
    }
  }

  @Test
  @Tag("slow")
  void clientThatRejoinsTheQueueIsCaught() {
    assertThatThrownBy(
            () ->
                LongStream.rangeClosed(1, MAX_SEARCHED_SEEDS)
                    .forEach(SimulationTest::runWithClientThatRejoins))
        .isInstanceOf(InvariantViolation.class)
        .hasMessageContaining("a call has failed");
  }

  private static void runWithClientThatRejoins(long seed) {
    var world = new SimWorld(seed, Scenario.OVERLOAD, new EventCounts(), false);
    new Overload(world, Objects.requireNonNull(world.load), AfterQueueTimeout.REJOINS_THE_QUEUE)
        .run();
  }

  @Test
  void seedRepeatsExactly() {
    for (Scenario scenario : List.of(Scenario.SWARM, Scenario.BROAD, Scenario.OVERLOAD)) {
      assertThat(run(1, scenario).table()).isEqualTo(run(1, scenario).table());
    }
  }

  private static List<StackTraceElement> origin(Throwable failure) {
    return Stream.of(failure.getStackTrace()).limit(3).toList();
  }

  private List<SimEvent> missingEventsOfFaults() {
    return total.missing().stream().filter(event -> !SimEvent.OF_OVERLOAD.contains(event)).toList();
  }

  /** Runs one more seed for each kind of event that is too rare to have occurred so far. */
  private void runSeedsOfMissingEvents() throws IOException {
    List<String> names = Stream.of(SimEvent.values()).map(SimEvent::name).toList();
    PinnedSeeds pins = PinnedSeeds.load("core-events.txt", names);
    for (SimEvent event : missingEventsOfFaults()) {
      if (total.of(event) > 0) {
        continue; // the seed of an earlier event had it, too
      }
      pins.find(
          event.name(),
          MAX_SEARCHED_SEEDS,
          SeedVariants::near,
          seed ->
              Stream.of(Scenario.BROAD, Scenario.SWARM)
                  .anyMatch(scenario -> run(seed, scenario).of(event) > 0));
    }
  }

  private void runSeed(long seed) {
    Scenario.OF_EACH_SEED.forEach(scenario -> run(seed, scenario));
  }

  private EventCounts run(long seed, Scenario scenario) {
    EventCounts counts = new EventCounts();
    long events = MIN_EVENTS;
    try {
      events = Simulation.run(seed, scenario, counts, Boolean.getBoolean("quorate.trace"));
    } catch (RuntimeException | AssertionError failure) {
      failures.add(
          failure
              + " at "
              + origin(failure)
              + " in "
              + scenario
              + " (again: ./mvnw -pl server/core test -Dtest=SimulationTest#"
              + (scenario == Scenario.OVERLOAD
                  ? "loadAloneOnlySlowsDown"
                  : "promisesHoldInEverySeed")
              + " -Dquorate.trace=true -Dquorate.seed="
              + seed
              + ")");
    }
    assertThat(events).isGreaterThanOrEqualTo(MIN_EVENTS);
    synchronized (total) {
      total.add(counts);
    }
    return counts;
  }

  @Test
  @Tag("slow")
  void mutantsAreCaughtByTheExpectedInvariants() throws IOException {
    mutants().assertSelectedAreCaught();
  }

  @Test
  @Tag("slow")
  void mutantsAreCaughtByTheExpectedRules() throws IOException {
    ruleMutants().assertSelectedAreCaught();
  }

  @Test
  @Tag("slow")
  void mutantsAreCaughtUnderOverload() throws IOException {
    overloadMutants().assertSelectedAreCaught();
  }

  @Test
  void allMutantsApplyToTheSources() throws IOException {
    mutants().assertAllApply();
    overloadMutants().assertAllApply();
    ruleMutants().assertAllApply();
  }

  private static MutantSuite overloadMutants() throws IOException {
    return new MutantSuite(
        "core", "overload-mutants.txt", new OverloadSeedRun(), OverloadMutants.all());
  }

  private static MutantSuite ruleMutants() throws IOException {
    return new MutantSuite("core", "rule-mutants.txt", new SeedRun(), RuleMutants.all());
  }

  private static MutantSuite mutants() throws IOException {
    return new MutantSuite("core", new DamageSeedRun(), DamageMutants.all());
  }
}
