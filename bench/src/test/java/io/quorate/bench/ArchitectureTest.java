package io.quorate.bench;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.lang.ArchRule;
import io.quorate.loadgen.NodeCommand;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Checks the allowed dependencies of both modules that know the nodes by HTTP only. */
final class ArchitectureTest {
  private static final JavaClasses PRODUCTION =
      new ClassFileImporter()
          .withImportOption(ImportOption.Predefined.DO_NOT_INCLUDE_TESTS)
          .importPackages("io.quorate.bench", "io.quorate.loadgen", "io.quorate.command.process");

  /** The packages of each module, from the top down. */
  private static final List<List<String>> LAYERS =
      List.of(
          List.of(
              "io.quorate.bench",
              "io.quorate.bench.features",
              "io.quorate.bench.queues",
              "io.quorate.bench.builds",
              "io.quorate.bench.comparison",
              "io.quorate.bench.overload",
              "io.quorate.bench.latency",
              "io.quorate.bench.rows",
              "io.quorate.bench.app",
              "io.quorate.bench.peers",
              "io.quorate.bench.results",
              "io.quorate.bench.tools",
              "io.quorate.bench.fixtures"),
          List.of(
              "io.quorate.loadgen",
              "io.quorate.loadgen.grader.external",
              "io.quorate.loadgen.engine.sweep",
              "io.quorate.loadgen.engine.sweep.quorate",
              "io.quorate.loadgen.engine.sweep.report",
              "io.quorate.loadgen.engine.sweep.progress",
              "io.quorate.loadgen.engine.sweep.store",
              "io.quorate.loadgen.engine.sweep.plan",
              "io.quorate.loadgen.engine.sweep.statistics",
              "io.quorate.loadgen.engine.cluster",
              "io.quorate.loadgen.engine.monitor",
              "io.quorate.loadgen.engine.load",
              "io.quorate.loadgen.engine.workload",
              "io.quorate.loadgen.engine.client",
              "io.quorate.loadgen.engine.flags",
              "io.quorate.command.process",
              "io.quorate.loadgen.grader.verdict"));

  private static final ArchRule NOTHING_OF_THE_SERVER =
      noClasses()
          .should()
          .dependOnClassesThat()
          .resideInAnyPackage(
              "io.quorate.core..",
              "io.quorate.log..",
              "io.quorate.replication..",
              "io.quorate.http..",
              "io.quorate.node..");

  @Test
  void neitherModuleImportsAnythingOfTheServer() {
    for (List<String> layers : LAYERS) {
      assertThat(PRODUCTION.containPackage(layers.get(0))).as(layers.get(0)).isTrue();
    }
    NOTHING_OF_THE_SERVER.check(PRODUCTION);
  }

  @Test
  void packagesDependOnlyOnThoseBelowThem() {
    for (List<String> layers : LAYERS) {
      for (int i = 1; i < layers.size(); i++) {
        noClasses()
            .that()
            .resideInAPackage(layers.get(i))
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage(layers.subList(0, i).toArray(String[]::new))
            .check(PRODUCTION);
      }
    }
  }

  @Test
  void ruleDetectsAnImportOfTheServer() {
    JavaClasses planted = new ClassFileImporter().importClasses(PlantedImport.class);
    assertThat(NOTHING_OF_THE_SERVER.evaluate(planted).hasViolation()).isTrue();
  }

  @Test
  void nodeCommandNamesTheServersMainClass() {
    assertThat(NodeCommand.NODE_MAIN).isEqualTo(PlantedImport.SERVER.getName());
  }

  private static final class PlantedImport {
    static final Class<?> SERVER = io.quorate.node.Main.class;
  }
}
