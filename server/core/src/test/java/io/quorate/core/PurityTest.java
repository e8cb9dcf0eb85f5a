package io.quorate.core;

import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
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
import java.util.List;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** Checks that the core uses only the deterministic parts of the JDK, and stops on a bug. */
final class PurityTest {

  private static final JavaClasses CORE =
      new ClassFileImporter()
          .withImportOption(ImportOption.Predefined.DO_NOT_INCLUDE_TESTS)
          .importPackages("io.quorate.core");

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
          .should()
          .onlyDependOnClassesThat()
          .resideInAnyPackage("java..", "org.jspecify.annotations", "io.quorate.core..");

  private static final ArchRule CORE_IS_A_STATE_MACHINE =
      noClasses().should().dependOnClassesThat(OUTSIDE_WORLD);

  @Test
  void coreIsPlainJava() {
    CORE_IS_PLAIN_JAVA.check(CORE);
  }

  @Test
  void coreUsesNoThreadsClocksInputOutputOrRandomness() {
    CORE_IS_A_STATE_MACHINE.check(CORE);
    for (String method : List.of("nanoTime", "currentTimeMillis", "getenv", "exit")) {
      noClasses().should().callMethod(System.class, method).check(CORE);
    }
    noClasses().should().callMethod(Math.class, "random").check(CORE);
  }

  @Test
  void everyStepOfTheCoreStopsTheNodeIfItThrows() {
    assertThat(
            List.of(Node.class, ClientRequests.class, PeerMessages.class, OperatorRequests.class))
        .flatMap(entryPoints -> CORE.get(entryPoints).getMethods())
        .filteredOn(method -> method.getModifiers().contains(JavaModifier.PUBLIC))
        .filteredOn(
            method ->
                method.getRawReturnType().isEquivalentTo(void.class)
                    || method.getRawParameterTypes().stream().anyMatch(named(Consumer.class)))
        .isNotEmpty()
        .allMatch(PurityTest::usesFailStop);
    assertThat(usesFailStop(CORE.get(Node.class).getMethod("role"))).isFalse();
  }

  private static boolean usesFailStop(JavaMethod method) {
    return method.getMethodCallsFromSelf().stream()
        .anyMatch(
            call ->
                call.getTargetOwner().isEquivalentTo(FailStop.class)
                    || (call.getTargetOwner().isEquivalentTo(Steps.class)
                        && call.getName().equals("run")));
  }

  @Test
  void rulesDetectViolations() {
    assertThat(CORE.containPackage("io.quorate.core")).isTrue();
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
