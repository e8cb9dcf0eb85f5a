package io.quorate.it.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.it.Nodes;
import io.quorate.it.support.client.Access;
import io.quorate.it.support.cluster.Cluster;
import io.quorate.it.support.cluster.ClusterPlan;
import io.quorate.it.support.util.Command;
import io.quorate.it.support.util.Jars;
import io.quorate.it.support.util.Python;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The Python client as pip installs it, in a fresh virtual environment outside the checkout. */
@Tag("soak")
@Timeout(900)
final class PythonPackageIT {
  private static final int KILLS = 5;

  @RegisterExtension private final Nodes nodes = new Nodes();
  @TempDir private Path directory;

  @BeforeEach
  void createEnvironment() {
    Command.output(
        Python.command(
            "-m", "venv", "--system-site-packages", directory.resolve("venv").toString()));
  }

  private ProcessBuilder python(String... arguments) {
    List<String> command = new ArrayList<>(List.of(directory + "/venv/bin/python", "-I"));
    command.addAll(List.of(arguments));
    return new ProcessBuilder(command).directory(directory.toFile());
  }

  private void install(String source) {
    String requirement = "git+file://" + Python.PROJECT.getParent() + "#subdirectory=python";
    if (source.equals("wheel")) {
      Command.output(python("-m", "pip", "wheel", Python.PROJECT.toString()));
      requirement = "quorate-" + Jars.VERSION + "-py3-none-any.whl";
    }
    Command.output(python("-m", "pip", "install", "--ignore-installed", requirement));

    assertThat(Command.output(python("-m", "pip", "show", "--files", "quorate")))
        .contains("Version: " + Jars.VERSION, "quorate/py.typed");
  }

  @Test
  void clientWorksUnderGeventAndEventlet() {
    install("wheel");
    Command.output(python("-m", "pip", "install", "gevent", "eventlet"));

    assertPasses(unitTests("soak_green_threads.py"));
    assertPasses(withNode(unitTests("soak_green_fork.py")));
  }

  @Test
  void fastApiExampleWorksAfterEachStart() {
    install("wheel");
    Command.output(python("-m", "pip", "install", "fastapi", "httpx"));

    assertPasses(withNode(unitTests("soak_fastapi.py")));
  }

  private ProcessBuilder withNode(ProcessBuilder tests) {
    tests.environment().putAll(Access.commandEnvironment());
    tests.environment().put("QUORATE_URL", nodes.processes(ClusterPlan.of(0)).leader().url());
    return tests;
  }

  private ProcessBuilder unitTests(String file) {
    String tests = Python.PROJECT.resolve("tests").toString();
    return python("-B", "-m", "unittest", "discover", "-s", tests, "-p", file);
  }

  private static void assertPasses(ProcessBuilder tests) {
    Command result = Command.run(tests.redirectErrorStream(true));

    assertThat(result.status()).as(result.printed()).isZero();
    assertThat(result.printed()).doesNotContain("Ran 0 tests");
  }

  @Test
  void threadsCountExactlyWhileLeadersAreKilled() throws IOException {
    install("wheel");

    assertCountsToTenThousand("threads");
  }

  @ParameterizedTest
  @ValueSource(strings = {"wheel", "git"})
  void fastApiExampleCountsExactlyWhileLeadersAreKilledAndEndsOnSigterm(String source)
      throws IOException {
    install(source);
    Command.output(python("-m", "pip", "install", "fastapi", "uvicorn"));
    Files.copy(Python.PROJECT.resolve("examples/counter.py"), directory.resolve("counter.py"));

    assertCountsToTenThousand("fastapi");
  }

  private void assertCountsToTenThousand(String mode) throws IOException {
    Files.copy(Python.PROJECT.resolve("tests/count.py"), directory.resolve("count.py"));
    Cluster cluster = nodes.processes(ClusterPlan.withDisks(2).withElections());
    ProcessBuilder count = python("count.py", mode).redirectError(Redirect.INHERIT);
    count.environment().putAll(Access.commandEnvironment());
    count.environment().put("QUORATE_URL", cluster.awaitSettled().leader().url());

    assertThat(LeaderKills.during(count, cluster, KILLS))
        .isEqualTo("10000 distinct sums, total 10000");
  }
}
