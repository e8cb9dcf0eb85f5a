package io.quorate.it.upgrade;

import static io.quorate.it.upgrade.Releases.LAST;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.it.Nodes;
import io.quorate.it.support.cluster.Cluster;
import io.quorate.it.support.cluster.ClusterPlan;
import io.quorate.it.support.cluster.NodeHandle;
import io.quorate.it.support.util.Command;
import io.quorate.it.support.util.Python;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.parallel.Isolated;

/**
 * Runs what the last release has shipped, unchanged, against today's nodes: with today's clients,
 * and with its own. The files come from Git's history.
 */
@Timeout(1800)
@Isolated("takes all the CPU time that it can get")
final class ReleasedProgramsIT {
  private final AcceptedDifferences accepted = AcceptedDifferences.read();

  @RegisterExtension private final Nodes nodes = new Nodes();

  @Test
  void programsOfTheLastReleaseStillWork() throws IOException {
    check(ReleasedTests::scenariosWithOneClient);
  }

  @Test
  @Tag("soak")
  void programsStillWorkWhenEachClientPlaysEveryScenario() throws IOException {
    check(ReleasedTests::scenariosWithEachClient);
  }

  @Test
  @Tag("soak")
  void examplesWorkWithTheClientsOfTheirRelease() throws IOException {
    Workspace own = Workspace.withOwnClients(LAST, folder("own"));
    assertThat(checkEach(labelAsOwn(new ReleasedExamples(own).all()))).isEmpty();
  }

  @Test
  void plantedChangeOfAClientIsFound() throws IOException {
    Path planted = folder("planted");
    Command.output(new ProcessBuilder("cp", "-R", Python.PROJECT + "/src", planted.toString()));
    Path file = planted.resolve("quorate/_core/transactions.py");
    // Every name and signature stays, but an update now drops the time to live.
    Files.writeString(file, Files.readString(file).replace("\"keep\" if entry else None", "None"));
    Workspace today = Workspace.withTodaysClients(LAST, folder("today"));
    Workspace changed = new Workspace(today.root(), today.classPath(), planted);
    Suite suite = new ReleasedTests(changed).pythonTests("test_transactions.py");
    String url = nodes.processes(ClusterPlan.of(0)).leader().url();
    var differences = new Differences(LAST, suite.name(), new AcceptedDifferences(""));

    assertThat(differences.find(suite.run().apply(url), failed -> suite.rerun().apply(url, failed)))
        .hasSize(2)
        .allMatch(difference -> difference.contains("keeps_the_ttl"));
  }

  @Test
  void acceptedDifferenceNeedsAReasonAndAFailingTest() {
    String entry = LAST + " | Java tests | a test\n";
    assertThatThrownBy(() -> new AcceptedDifferences(entry))
        .hasMessageContaining("the wrong result");
    var one = new AcceptedDifferences(entry + "  Wrong result: a lost write.\n");
    Results allPass = new Results(Set.of("a test"), Map.of());
    assertThat(new Differences(LAST, "Java tests", one).find(allPass, failed -> allPass))
        .isNotEmpty()
        .allMatch(difference -> difference.contains("no longer fails"));
    Results fails = new Results(Set.of(), Map.of("a test", "why"));
    assertThat(new Differences(LAST, "Java tests", one).find(allPass, failed -> fails)).isEmpty();
  }

  @Test
  void failedTestMustPassInItsSecondRun() {
    var differences = new Differences(LAST, "a suite", accepted);
    Results oneFails = new Results(Set.of("a"), Map.of("b", "why"));
    Results crashes = new Results(Set.of(), Map.of(Results.WHOLE_SUITE, "exit status 2"));

    assertThat(differences.find(oneFails, failed -> new Results(failed, Map.of()))).isEmpty();
    assertThat(differences.find(oneFails, failed -> crashes)).hasSize(1);
    assertThat(differences.find(crashes, failed -> oneFails)).hasSize(1);
  }

  /**
   * The tests and scenarios run at once, because most of their time is spent waiting. The second
   * runs come afterwards, so that this load cannot make them fail.
   */
  private void check(Function<ReleasedTests, List<Suite>> scenarios) throws IOException {
    ReleasedTests own = new ReleasedTests(Workspace.withOwnClients(LAST, folder("own")));
    Workspace today = Workspace.withTodaysClients(LAST, folder("today"));
    ReleasedTests tests = new ReleasedTests(today);
    String single = cluster(0, "scenarios").leader().url();
    String follower = cluster(1, "tests").follower(1).url();
    List<CompletableFuture<Supplier<List<String>>>> running = new ArrayList<>();
    scenarios.apply(tests).forEach(suite -> running.add(start(suite, single)));
    labelAsOwn(scenarios.apply(own)).forEach(suite -> running.add(start(suite, single)));
    tests.clientTests().forEach(suite -> running.add(start(suite, follower)));

    List<String> differences;
    try {
      differences = checkEach(new ReleasedExamples(today).all());
    } finally {
      CompletableFuture.allOf(running.toArray(CompletableFuture<?>[]::new)).join();
    }
    running.forEach(suite -> differences.addAll(suite.join().get()));

    assertThat(differences).withFailMessage(() -> String.join("\n", differences)).isEmpty();
  }

  /** Starts the first run. Its result makes a second if necessary, and gives the differences. */
  private CompletableFuture<Supplier<List<String>>> start(Suite suite, String url) {
    var differences = new Differences(LAST, suite.name(), accepted);
    return CompletableFuture.supplyAsync(
            () -> suite.run().apply(url), task -> new Thread(task).start())
        .thenApply(
            first -> () -> differences.find(first, failed -> suite.rerun().apply(url, failed)));
  }

  private List<String> checkEach(List<Suite> suites) {
    List<String> differences = new ArrayList<>();
    for (Suite suite : suites) {
      Supplier<Results> run = () -> onNewCluster(suite.name(), suite.run());
      differences.addAll(
          new Differences(LAST, suite.name(), accepted).find(run.get(), failed -> run.get()));
    }
    return differences;
  }

  private Results onNewCluster(String name, Function<String, Results> run) {
    Cluster cluster = cluster(2, name.replace(' ', '-'));
    try {
      return run.apply(cluster.leader().url());
    } finally {
      cluster.nodes().forEach(NodeHandle::destroy);
    }
  }

  private static List<Suite> labelAsOwn(List<Suite> suites) {
    return suites.stream()
        .map(suite -> suite.renamed(suite.name() + " with the released client"))
        .toList();
  }

  private Cluster cluster(int followers, String name) {
    return nodes.processesOn(folder(name), ClusterPlan.of(followers));
  }

  private Path folder(String name) {
    return nodes.directory().resolve(name);
  }
}
