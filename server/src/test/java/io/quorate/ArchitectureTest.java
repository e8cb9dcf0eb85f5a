package io.quorate;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Checks the allowed dependencies between the layers of the server: core, log, access, replication,
 * http, node.
 */
final class ArchitectureTest {

  private static final JavaClasses SERVER =
      new ClassFileImporter()
          .withImportOption(ImportOption.Predefined.DO_NOT_INCLUDE_TESTS)
          .withImportOption(location -> !location.contains("-tests.jar"))
          .withImportOption(
              location ->
                  !location.contains("/io/quorate/client/")
                      && !location.contains("/io/quorate/command/"))
          .importPackages("io.quorate");

  /** The packages of each layer, from the top down. */
  private static final List<List<String>> LAYERS =
      List.of(
          List.of(
              "io.quorate.core",
              "io.quorate.core.membership",
              "io.quorate.core.queue",
              "io.quorate.core.role",
              "io.quorate.core.election",
              "io.quorate.core.follower",
              "io.quorate.core.leader",
              "io.quorate.core.write",
              "io.quorate.core.quorum",
              "io.quorate.core.replicate",
              "io.quorate.core.kv",
              "io.quorate.core.response",
              "io.quorate.core.view",
              "io.quorate.core.feed",
              "io.quorate.core.state",
              "io.quorate.core.store",
              "io.quorate.core.identity",
              "io.quorate.core.message",
              "io.quorate.core.data"),
          List.of(
              "io.quorate.replication",
              "io.quorate.replication.convergence",
              "io.quorate.replication.link",
              "io.quorate.replication.api",
              "io.quorate.replication.format"),
          List.of("io.quorate.access"),
          List.of(
              "io.quorate.http",
              "io.quorate.http.page",
              "io.quorate.http.admin",
              "io.quorate.http.watch",
              "io.quorate.http.forward",
              "io.quorate.http.keys",
              "io.quorate.http.wire",
              "io.quorate.http.request",
              "io.quorate.http.access",
              "io.quorate.http.exchange",
              "io.quorate.http.text"),
          List.of(
              "io.quorate.node",
              "io.quorate.node.command",
              "io.quorate.node.init",
              "io.quorate.node.control",
              "io.quorate.node.config"),
          List.of(
              "io.quorate.log",
              "io.quorate.log.legacy",
              "io.quorate.log.recovery",
              "io.quorate.log.snapshot",
              "io.quorate.log.segment",
              "io.quorate.log.record",
              "io.quorate.log.storage"),
          List.of("io.quorate.metrics"),
          List.of("io.quorate.logging"));

  @Test
  void eachLayerDependsOnlyOnThoseBelowIt() {
    assertIndependentOf(
        "io.quorate.log..", "io.quorate.replication..", "io.quorate.http..", "io.quorate.node..");
    assertIndependentOf(
        "io.quorate.access..",
        "io.quorate.log..",
        "io.quorate.replication..",
        "io.quorate.http..",
        "io.quorate.node..");
    assertIndependentOf("io.quorate.replication..", "io.quorate.http..", "io.quorate.node..");
    assertIndependentOf("io.quorate.http..", "io.quorate.node..");
    assertIndependentOf(
        "io.quorate.metrics..",
        "io.quorate.core..",
        "io.quorate.log..",
        "io.quorate.replication..",
        "io.quorate.http..",
        "io.quorate.node..");
  }

  @Test
  void eachPackageOfALayerDependsOnlyOnThoseBelowIt() {
    for (List<String> packages : LAYERS) {
      for (int i = 1; i < packages.size(); i++) {
        assertIndependentOf(packages.get(i), packages.subList(0, i).toArray(String[]::new));
      }
    }
  }

  @Test
  void everyPackageBelongsToALayer() {
    assertThat(SERVER.stream().map(JavaClass::getPackageName).distinct())
        .containsExactlyInAnyOrderElementsOf(LAYERS.stream().flatMap(List::stream).toList());
  }

  private static void assertIndependentOf(String layer, String... others) {
    noClasses()
        .that()
        .resideInAPackage(layer)
        .should()
        .dependOnClassesThat()
        .resideInAnyPackage(others)
        .check(SERVER);
  }

  @Test
  void logDoesNotUseTheNetwork() {
    noClasses()
        .that()
        .resideInAPackage("io.quorate.log..")
        .should()
        .dependOnClassesThat()
        .resideInAnyPackage("io.netty..", "java.net..")
        .check(SERVER);
  }

  @Test
  void packagesHaveNoCycles() {
    slices().matching("io.quorate.(**)").should().beFreeOfCycles().check(SERVER);
  }
}
