package io.quorate;

import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaMethod;
import com.tngtech.archunit.core.domain.JavaModifier;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.lang.ArchRule;
import io.quorate.core.FailStop;
import io.quorate.core.Node;
import java.util.List;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/**
 * Checks the allowed dependencies between the layers of the server: core, log, access, replication,
 * http, node.
 */
final class ArchitectureTest {

  private static final JavaClasses SERVER =
      new ClassFileImporter()
          .withImportOption(ImportOption.Predefined.DO_NOT_INCLUDE_TESTS)
          .importPackages("io.quorate");

  /**
   * What a deterministic state machine must not use: threads, clocks, files, sockets and
   * randomness.
   */
  private static final DescribedPredicate<JavaClass> OUTSIDE_WORLD =
      resideInAnyPackage("java.io..", "java.nio.file..", "java.nio.channels..", "java.net..")
          .or(resideInAnyPackage("java.util.concurrent..").and(not(ConcurrentHashMap.class)))
          .or(named(Thread.class, ThreadLocal.class, Runtime.class, ProcessHandle.class))
          .or(resideInAnyPackage("java.time.."))
          .or(
              DescribedPredicate.describe(
                  "randomness",
                  type ->
                      type.isAssignableTo(java.util.random.RandomGenerator.class)
                          || type.isEquivalentTo(java.util.UUID.class)))
          .as("threads, clocks, I/O or randomness");

  private static final ArchRule CORE_IS_PLAIN_JAVA =
      classes()
          .that()
          .resideInAPackage("io.quorate.core..")
          .should()
          .onlyDependOnClassesThat()
          .resideInAnyPackage("java..", "org.jspecify.annotations", "io.quorate.core..");

  private static final ArchRule CORE_IS_A_STATE_MACHINE =
      noClasses()
          .that()
          .resideInAPackage("io.quorate.core..")
          .should()
          .dependOnClassesThat(OUTSIDE_WORLD);

  /** The packages of each layer, from the top down. */
  private static final List<List<String>> LAYERS =
      List.of(
          List.of(
              "io.quorate.core",
              "io.quorate.core.membership",
              "io.quorate.core.role",
              "io.quorate.core.election",
              "io.quorate.core.follower",
              "io.quorate.core.leader",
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
              "io.quorate.node.control",
              "io.quorate.node.logs",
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
  void coreIsPlainJava() {
    CORE_IS_PLAIN_JAVA.check(SERVER);
  }

  @Test
  void coreUsesNoThreadsClocksInputOutputOrRandomness() {
    CORE_IS_A_STATE_MACHINE.check(SERVER);
    for (String method : List.of("nanoTime", "currentTimeMillis", "getenv", "exit")) {
      noClasses()
          .that()
          .resideInAPackage("io.quorate.core..")
          .should()
          .callMethod(System.class, method)
          .check(SERVER);
    }
    noClasses()
        .that()
        .resideInAPackage("io.quorate.core..")
        .should()
        .callMethod(Math.class, "random")
        .check(SERVER);
  }

  @Test
  void eachLayerDependsOnlyOnThoseBelowIt() {
    assertIndependentOf(
        "io.quorate.core..",
        "io.quorate.log..",
        "io.quorate.access..",
        "io.quorate.replication..",
        "io.quorate.http..",
        "io.quorate.node..");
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
  void everyStepOfTheCoreStopsTheNodeIfItThrows() {
    assertThat(SERVER.get(Node.class).getMethods())
        .filteredOn(method -> method.getModifiers().contains(JavaModifier.PUBLIC))
        .filteredOn(
            method ->
                method.getRawReturnType().isEquivalentTo(void.class)
                    || method.getRawParameterTypes().stream().anyMatch(named(Consumer.class)))
        .isNotEmpty()
        .allMatch(ArchitectureTest::usesFailStop);
    assertThat(usesFailStop(SERVER.get(Node.class).getMethod("role"))).isFalse();
  }

  private static boolean usesFailStop(JavaMethod method) {
    return method.getMethodCallsFromSelf().stream()
        .anyMatch(
            call ->
                call.getTargetOwner().isEquivalentTo(FailStop.class)
                    || call.getName().equals("step"));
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

  @Test
  void rulesDetectViolations() {
    assertThat(SERVER.containPackage("io.quorate.core")).isTrue();
    JavaClasses violation = new ClassFileImporter().importClasses(Violation.class);
    assertThat(OUTSIDE_WORLD.test(new ClassFileImporter().importClass(Thread.class))).isTrue();
    assertThatThrownBy(
            () -> noClasses().should().dependOnClassesThat(OUTSIDE_WORLD).check(violation))
        .isInstanceOf(AssertionError.class)
        .hasMessageContaining("java.util.concurrent.ExecutorService")
        .hasMessageContaining("java.util.Random")
        .hasMessageNotContainingAny("ConcurrentHashMap");
    assertThatThrownBy(
            () -> noClasses().should().callMethod(System.class, "nanoTime").check(violation))
        .isInstanceOf(AssertionError.class);
  }

  /** Breaks the rules for classes of the core. */
  @SuppressWarnings("UnusedMethod") // read, not run
  private static final class Violation {
    private final ConcurrentHashMap<String, String> allowed = new ConcurrentHashMap<>();

    void violate(java.util.concurrent.ExecutorService threads, java.util.Random random) {
      allowed.put("now", Long.toString(System.nanoTime() + random.nextInt() + threads.hashCode()));
    }
  }

  private static DescribedPredicate<JavaClass> not(Class<?> allowed) {
    return DescribedPredicate.describe(
        "not " + allowed.getSimpleName(), type -> !type.getName().startsWith(allowed.getName()));
  }

  private static DescribedPredicate<JavaClass> named(Class<?>... types) {
    return DescribedPredicate.describe(
        "of the running machine", type -> List.of(types).stream().anyMatch(type::isEquivalentTo));
  }
}
