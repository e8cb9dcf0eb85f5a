package io.quorate.bench.features;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.bench.tools.Bench;
import io.quorate.bench.tools.Plan;
import io.quorate.client.QuorateClient;
import io.quorate.command.CommandException;
import io.quorate.loadgen.engine.client.CommandContext;
import io.quorate.loadgen.engine.client.HttpClient;
import io.quorate.loadgen.engine.client.StopSignal;
import io.quorate.loadgen.engine.cluster.LocalCluster;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the drivers that need no other program against a real node. */
final class FixtureTest {
  private static final Size TINY = new Size(3, 100);

  /** Reports success without doing anything. */
  private static final class IdleDriver implements Driver {
    @Override
    public Set<Feature> features() {
      return Set.of(Feature.values());
    }

    @Override
    public Run run(Feature feature, DataSet data) {
      return new Run(1, 0);
    }
  }

  @Test
  void everyFeatureAcceptsARealRunAndRejectsAnIdleOne(@TempDir Path directory)
      throws CommandException {
    var context = new CommandContext(System.out, false, new StopSignal(), List.of("false"));
    try (HttpClient http = new HttpClient()) {
      Bench bench =
          new Bench(Plan.quick(1), http, context, directory, directory).withHeap(Bench.HEAP);
      try (LocalCluster cluster = bench.cluster(0);
          QuorateClient client = QuorateClient.connect(cluster.leader().toString())) {
        Fixture fixture = new Fixture(client, Variant.BINARY);
        for (Driver driver :
            List.of(new HttpDriver(bench, cluster.leader()), new JavaDriver(client))) {
          for (Feature feature : driver.features()) {
            Size size = feature.scale == Scale.ONE_VALUE ? feature.scale.small : TINY;
            assertThat(fixture.time(driver, feature, size)).as(feature.name()).isPositive();
          }
        }
        for (Feature feature : Feature.values()) {
          assertThatThrownBy(() -> fixture.time(new IdleDriver(), feature, TINY), feature.name())
              .hasMessageContaining("keys with the right value");
        }
      }
    }
  }
}
