package io.quorate.it.strain;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.it.Nodes;
import io.quorate.it.support.container.ContainerNode;
import io.quorate.it.support.container.OnContainers;
import io.quorate.it.support.util.Eventually;
import java.time.Duration;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import org.awaitility.core.ConditionTimeoutException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.parallel.Isolated;

/**
 * Three nodes of the shipped image, with default settings and the minimum of memory, go through
 * rounds of several strains at once. No node may exit by itself, lose a confirmed write or outgrow
 * its disk, and the cluster must serve again after each round. A lock must survive as long as only
 * a minority of the nodes is strained. The replicas are compared throughout, and must never differ.
 *
 * <ul>
 *   <li>{@code -Dquorate.strainMinutes=30} adds rounds until that time has passed.
 *   <li>{@code -Dquorate.seed=17} repeats the choice of strains and of their parameters.
 *   <li>{@code -Dquorate.strains=full-store,large-values} uses these strains in every round.
 * </ul>
 */
@OnContainers
@Isolated("takes all the CPU time that it can get")
final class StrainIT {

  /** Long enough for the last strain of a round to cost the lock. */
  private static final Duration SHORT_HOLD = LockHolder.TTL.plusSeconds(10);

  private static final int MAX_HOLD_SECONDS = 60;

  @RegisterExtension private final Nodes nodes = new Nodes();

  @Test
  @Timeout(value = 1, unit = TimeUnit.DAYS) // The duration is a property. Each step has a limit.
  void clusterKeepsRunningUnderStrainAndServesAfterwards() {
    long seed = Long.getLong("quorate.seed", System.nanoTime());
    System.out.println("seed of the strains: " + seed);
    SplittableRandom random = new SplittableRandom(seed);
    Schedule schedule = new Schedule(System.getProperty("quorate.strains", ""), random.split());
    Duration duration = Duration.ofMinutes(Long.getLong("quorate.strainMinutes", 0));

    try (StrainedCluster cluster = StrainedCluster.start(nodes)) {
      long end = System.nanoTime() + duration.toNanos();
      for (int number = 1; number == 1 || System.nanoTime() - end < 0; number++) {
        Duration hold =
            schedule.isCovered()
                ? Duration.ofSeconds(random.nextLong(SHORT_HOLD.toSeconds(), MAX_HOLD_SECONDS))
                : SHORT_HOLD;
        Set<StrainKind> kinds = schedule.next();
        String title = "round " + number + " of seed " + seed + ": " + kinds;
        System.out.println(title);
        try (Round round = new Round(number, cluster, random.split())) {
          round.run(kinds, hold);
          cluster.assertReplicasAgree();
        } catch (AssertionError | RuntimeException failure) {
          // An exit explains whatever else has failed.
          throw new AssertionError(title + " failed. " + cluster.violations(), failure);
        } finally {
          cluster.printPeaks();
        }
      }
    }
  }

  @Test
  @Tag("soak")
  void checksFindPlantedFaults() {
    try (StrainedCluster cluster = StrainedCluster.start(nodes)) {
      cluster.assertNoViolation();
      cluster.ledger().assertHeldBy(cluster.nodes());

      String key = cluster.largeValues().key(0);
      cluster.settle().leader().client().delete(key, "w=all");
      assertThatThrownBy(() -> cluster.ledger().assertHeldBy(cluster.nodes()))
          .hasStackTraceContaining("has lost the confirmed write of " + key);

      ContainerNode victim = cluster.monitors().get(1).node();
      String bytes = Long.toString(NodeMonitor.MAX_DISK_BYTES);
      assertThat(victim.run("fallocate", "-l", bytes, "/var/lib/quorate/planted").getExitCode())
          .isZero();
      Eventually.asserted(() -> assertThat(cluster.violations()).contains("MiB of disk"));

      victim.kill();
      Eventually.asserted(() -> assertThat(cluster.violations()).contains("exited by itself"));
      assertThatThrownBy(cluster::assertNoViolation).isInstanceOf(AssertionError.class);
      assertThatThrownBy(() -> cluster.awaitServing(Duration.ofSeconds(2)))
          .isInstanceOf(ConditionTimeoutException.class);
    }
  }
}
