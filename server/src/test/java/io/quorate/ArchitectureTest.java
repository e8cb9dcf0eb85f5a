package io.quorate;

import static com.tngtech.archunit.base.DescribedPredicate.describe;
import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.belongToAnyOf;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaCodeUnit;
import com.tngtech.archunit.core.domain.JavaModifier;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.lang.ArchRule;
import io.quorate.core.health.HandoverReason;
import io.quorate.core.queue.WaitingWrite;
import io.quorate.core.role.NodeListener;
import io.quorate.core.role.RoleState;
import io.quorate.http.exchange.Request;
import io.quorate.http.exchange.Router;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Checks the allowed dependencies between the packages of a node, and of the tools in server.jar.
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

  /** The packages of the core that other modules may use. */
  private static final Set<String> SURFACE =
      Set.of(
          // The entry points.
          "io.quorate.core",
          "io.quorate.core.handle",
          // The values that enter and leave.
          "io.quorate.core.kv",
          "io.quorate.core.message",
          "io.quorate.core.view",
          "io.quorate.core.identity",
          "io.quorate.core.data",
          // The replica's data, which the node reads, compares and persists.
          "io.quorate.core.state",
          "io.quorate.core.store",
          "io.quorate.core.feed",
          "io.quorate.core.compare");

  /** Of the other packages, which hold the protocol, other modules may use only these types. */
  private static final List<Class<?>> SURFACE_TYPES =
      List.of(RoleState.class, NodeListener.class, HandoverReason.class, WaitingWrite.class);

  private static final ArchRule USES_ONLY_THE_SURFACE =
      noClasses()
          .that()
          .resideOutsideOfPackage("io.quorate.core..")
          .should()
          .dependOnClassesThat(
              resideInAPackage("io.quorate.core..")
                  .and(
                      describe(
                          "are not part of the core's surface",
                          type -> !SURFACE.contains(type.getPackageName())))
                  .and(not(belongToAnyOf(SURFACE_TYPES.toArray(Class<?>[]::new)))));

  private static final Pattern GETS_PATH =
      Pattern.compile("(Request|Route|RequestTarget)\\.(path|target)|HttpRequest\\.uri");

  /** A switch on a text calls {@code equals}. */
  private static final Pattern COMPARES_TEXT =
      Pattern.compile(
          "String\\.(equals.*|startsWith|endsWith|contains|.*[mM]atches)|(Set|List|Map)\\.contains.*|Pattern\\.matcher");

  /** From the top down. */
  private static final List<String> PACKAGES =
      List.of(
          "io.quorate.admin.diff",
          "io.quorate.admin.exporter",
          "io.quorate.admin.importer",
          "io.quorate.admin.undo",
          "io.quorate.admin",
          "io.quorate.admin.init",
          "io.quorate.admin.backup.follow",
          "io.quorate.admin.backup.past",
          "io.quorate.admin.backup.cluster",
          "io.quorate.admin.backup.folder",
          "io.quorate.node",
          "io.quorate.node.control",
          "io.quorate.node.config",
          "io.quorate.http",
          "io.quorate.http.page",
          "io.quorate.http.admin",
          "io.quorate.http.status",
          "io.quorate.http.activity",
          "io.quorate.http.metrics",
          "io.quorate.http.peer",
          "io.quorate.http.watch",
          "io.quorate.http.events",
          "io.quorate.http.usage",
          "io.quorate.http.gather",
          "io.quorate.http.forward",
          "io.quorate.http.keys.batch",
          "io.quorate.http.keys.list",
          "io.quorate.http.keys.read",
          "io.quorate.http.keys.write",
          "io.quorate.http.keys.condition",
          "io.quorate.http.wire",
          "io.quorate.http.request",
          "io.quorate.http.access",
          "io.quorate.http.exchange",
          "io.quorate.http.text",
          "io.quorate.replication",
          "io.quorate.replication.watch",
          "io.quorate.replication.export",
          "io.quorate.replication.rollback",
          "io.quorate.events.incident",
          "io.quorate.replication.api",
          "io.quorate.events",
          "io.quorate.log",
          "io.quorate.log.offline",
          "io.quorate.log.directory",
          "io.quorate.log.migration",
          "io.quorate.log.recovery",
          "io.quorate.log.snapshot",
          "io.quorate.log.segment",
          "io.quorate.log.record",
          "io.quorate.log.storage",
          "io.quorate.peer.convergence",
          "io.quorate.peer.link",
          "io.quorate.peer.connect",
          "io.quorate.peer.format",
          "io.quorate.cluster",
          "io.quorate.activity",
          "io.quorate.audit",
          "io.quorate.error",
          "io.quorate.memory",
          "io.quorate.process",
          "io.quorate.access",
          "io.quorate.core",
          "io.quorate.core.compare",
          "io.quorate.core.membership",
          "io.quorate.core.queue",
          "io.quorate.core.flow",
          "io.quorate.core.role",
          "io.quorate.core.election",
          "io.quorate.core.follower",
          "io.quorate.core.leader",
          "io.quorate.core.write",
          "io.quorate.core.quorum",
          "io.quorate.core.replicate",
          "io.quorate.core.health",
          "io.quorate.core.handle",
          "io.quorate.core.kv",
          "io.quorate.core.response",
          "io.quorate.core.view",
          "io.quorate.core.feed",
          "io.quorate.core.state",
          "io.quorate.core.store",
          "io.quorate.core.identity",
          "io.quorate.core.message",
          "io.quorate.core.data",
          "io.quorate.metrics",
          "io.quorate.logging");

  @Test
  void eachPackageDependsOnlyOnThoseBelowIt() {
    for (int i = 1; i < PACKAGES.size(); i++) {
      noClasses()
          .that()
          .resideInAPackage(PACKAGES.get(i))
          .should()
          .dependOnClassesThat()
          .resideInAnyPackage(PACKAGES.subList(0, i).toArray(String[]::new))
          .check(SERVER);
    }
  }

  @Test
  void otherModulesUseOnlyTheSurfaceOfTheCore() {
    USES_ONLY_THE_SURFACE.check(SERVER);
  }

  @Test
  void callPastAHandleIsDetected() {
    JavaClasses planted = new ClassFileImporter().importClasses(PlantedCall.class);
    assertThat(USES_ONLY_THE_SURFACE.evaluate(planted).getFailureReport().getDetails())
        .singleElement()
        .asString()
        .contains("Leader.isServing");
  }

  @SuppressWarnings("UnusedMethod") // read, not run
  private static final class PlantedCall {
    boolean isServing(RoleState.LeaderRole role) {
      return role.handle().isServing() && role.leader().isServing();
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "write.ConfirmationRule",
        "write.Barriers",
        "write.VisibilityOrder",
        "election.VoteCollector",
        "election.StatePull"
      })
  void rulesThatProtectDataUseNoPolicy(String rule) {

    noClasses()
        .that()
        .haveNameMatching(Pattern.quote("io.quorate.core." + rule) + "(\\$.*)?")
        .should()
        .dependOnClassesThat()
        .resideInAnyPackage("io.quorate.core.flow", "io.quorate.core.health")
        .check(SERVER);
  }

  @Test
  void onlyTheRouterComparesPaths() {
    assertThat(pathComparisons(SERVER.that(resideInAPackage("io.quorate.http.."))))
        .isSubsetOf(Router.class.getName());
  }

  @Test
  void comparisonOfAPathIsDetected() {
    assertThat(pathComparisons(new ClassFileImporter().importClasses(PlantedComparison.class)))
        .containsExactly(PlantedComparison.class.getName());
  }

  @SuppressWarnings("UnusedMethod") // read, not run
  private static final class PlantedComparison {
    boolean isStatus(Request request) {
      return request.path().equals("/v1/status");
    }
  }

  /** The classes with a method that gets a path, and also compares or looks up a text. */
  private static List<String> pathComparisons(JavaClasses classes) {
    return classes.stream()
        .flatMap(type -> type.getCodeUnits().stream())
        .filter(code -> calls(code, GETS_PATH) && calls(code, COMPARES_TEXT))
        .map(code -> code.getOwner().getName())
        .toList();
  }

  private static boolean calls(JavaCodeUnit code, Pattern method) {
    return code.getMethodCallsFromSelf().stream()
        .anyMatch(
            call ->
                method
                    .matcher(call.getTargetOwner().getSimpleName() + "." + call.getName())
                    .matches());
  }

  @Test
  void flowControlHasOnePublicClass() {
    assertThat(SERVER.getPackage("io.quorate.core.flow").getClasses())
        .filteredOn(
            type -> type.isTopLevelClass() && type.getModifiers().contains(JavaModifier.PUBLIC))
        .extracting(JavaClass::getSimpleName)
        .containsExactly("FlowControl");
  }

  @Test
  void everyPackageHasItsPlace() {
    assertThat(SERVER.stream().map(JavaClass::getPackageName).distinct())
        .containsExactlyInAnyOrderElementsOf(PACKAGES);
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
}
