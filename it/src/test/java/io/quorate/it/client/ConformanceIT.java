package io.quorate.it.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import io.quorate.it.Nodes;
import io.quorate.it.client.conformance.JavaDriver;
import io.quorate.it.support.cluster.ClusterPlan;
import io.quorate.it.support.util.Command;
import io.quorate.it.support.util.Jars;
import io.quorate.it.support.util.Python;
import io.quorate.it.support.util.ScenarioShare;
import io.quorate.it.support.util.TypeScript;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Runs the suite of docs/build/conformance.md. */
final class ConformanceIT {
  private static final String PYTHON_DRIVER = "python/tests/conformance_driver.py";
  private static final String TYPESCRIPT_DRIVER = "typescript/build/test/conformance-driver.js";

  private static final Pattern PASS = Pattern.compile("(?m)^ok .*\\R");
  private static final Pattern FAILURE = Pattern.compile("(?m)^(FAILED|ERROR) .*\\R( {4}.*\\R)*");
  private static final Pattern TRACE_LINE = Pattern.compile("(?m)^ +\\d+\\.\\d{3} .*\\R");

  @RegisterExtension private final Nodes nodes = new Nodes();

  @TestFactory
  List<DynamicTest> everyClientPassesEveryScenarioInOneOfItsForms() {
    return startForms(new ScenarioShare(0, 2), new ScenarioShare(1, 2));
  }

  @TestFactory
  @Tag("soak")
  List<DynamicTest> everyClientPassesEveryScenarioInItsOtherForm() {
    return startForms(new ScenarioShare(1, 2), new ScenarioShare(0, 2));
  }

  /** The forms run at once, because most of a scenario's time is spent waiting. */
  private List<DynamicTest> startForms(ScenarioShare ofFirstForm, ScenarioShare ofSecondForm) {
    String node = startNode();
    List<String> first = runOptions(node, ofFirstForm);
    List<String> second = runOptions(node, ofSecondForm);
    return List.of(
        start("Java, blocking", first, javaDriver("blocking")),
        start("Java, asynchronous", second, javaDriver("async")),
        start("Python, blocking", second, List.of("python3", "-B", PYTHON_DRIVER, "blocking")),
        start("Python, asyncio", first, List.of("python3", "-B", PYTHON_DRIVER, "asyncio")),
        startTypeScript("TypeScript, sockets", first, List.of("node", TYPESCRIPT_DRIVER)),
        startTypeScript(
            "TypeScript, fetch", second, List.of("node", TYPESCRIPT_DRIVER, "--fetch")));
  }

  private static List<String> runOptions(String node, ScenarioShare share) {
    List<String> options = new ArrayList<>(List.of("--node", node, "--jobs", "8"));
    share.names(python("-m", "conformance", "list")).forEach(name -> options.add("--only=" + name));
    return options;
  }

  @Test
  void scriptedResponsesAreThoseOfRealNodesAndRulesNameTheScenarios() {
    ProcessBuilder tests =
        python("-m", "unittest", "discover", "-s", "conformance/tests", "-t", ".");
    tests.environment().put("TEST_JAVA", Jars.java());
    tests.environment().put("TEST_SERVER_JAR", Jars.SERVER.toAbsolutePath().toString());

    Command result = Command.run(tests);

    assertSucceeded(result);
    assertThat(result.printed()).doesNotContain("skipped", "Ran 0 tests");
  }

  @Test
  @Tag("soak")
  @Timeout(1200)
  void everyScenarioFailsWithoutItsRecovery() {
    ProcessBuilder mutate = python("-m", "conformance", "mutate", "--node", startNode());
    mutate.command().addAll(List.of("--patience", "20", "--source", "python/src/quorate"));
    mutate.command().addAll(List.of("--table", "python/tests/conformance_mutants.txt", "--"));
    mutate.command().addAll(List.of("env", "PYTHONPATH={source}/.."));
    mutate.command().addAll(List.of("python3", "-B", PYTHON_DRIVER, "blocking"));

    assertSucceeded(Command.run(mutate));
  }

  /** A stream depends most on how a runtime treats a broken connection. */
  @ParameterizedTest
  @Tag("soak")
  @Timeout(900)
  @EnumSource
  void typeScriptWatchesPassOnEachRuntime(JavaScriptRuntime runtime) {
    List<String> driver = runtime.command(TYPESCRIPT_DRIVER);
    ProcessBuilder run =
        python("-m", "conformance", "run", "--node", startNode(), "--only", "watch-*", "--");
    run.command().addAll(driver);

    assertSucceeded(Command.run(run));
    run.command().add("--fetch");
    assertSucceeded(Command.run(run));
  }

  private String startNode() {
    return nodes.processes(ClusterPlan.of(0)).leader().url();
  }

  private static DynamicTest startTypeScript(
      String form, List<String> options, List<String> driver) {
    return TypeScript.isBuilt()
        ? start(form, options, driver)
        : dynamicTest(form, TypeScript::assumeBuilt);
  }

  private static DynamicTest start(String form, List<String> options, List<String> driver) {
    ProcessBuilder run = python("-m", "conformance", "run");
    run.command().addAll(options);
    run.command().add("--");
    run.command().addAll(driver);
    CompletableFuture<Command> result =
        CompletableFuture.supplyAsync(() -> Command.run(run), task -> new Thread(task).start());
    return dynamicTest(form, () -> assertPassed(form, result.join()));
  }

  private static List<String> javaDriver(String form) {
    return List.of(
        Jars.java(),
        "-Xmx256m",
        "-XX:TieredStopAtLevel=1",
        "-XX:+UseSerialGC",
        "-cp",
        System.getProperty("java.class.path"),
        JavaDriver.class.getName(),
        form);
  }

  /** Runs in the root of the checkout. */
  private static ProcessBuilder python(String... arguments) {
    return Python.command(arguments)
        .directory(Python.PROJECT.resolve("..").toFile())
        .redirectErrorStream(true);
  }

  /** The reasons come before the traces, because a log may keep only the start of a message. */
  private static void assertPassed(String form, Command result) {
    String printed = PASS.matcher(result.printed()).replaceAll("");
    String failures =
        FAILURE.matcher(printed).results().map(MatchResult::group).collect(Collectors.joining());
    String reasons = TRACE_LINE.matcher(failures).replaceAll("");
    String rest = FAILURE.matcher(printed).replaceAll("");
    assertThat(result.status())
        .withFailMessage(
            "%s: exit status %d%n%s%n%s%s", form, result.status(), reasons, failures, rest)
        .isZero();
  }

  private static void assertSucceeded(Command result) {
    assertThat(result.status()).as(result.printed()).isZero();
  }
}
