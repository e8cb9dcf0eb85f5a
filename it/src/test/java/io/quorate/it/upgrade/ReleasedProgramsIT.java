package io.quorate.it.upgrade;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.it.Nodes;
import io.quorate.it.support.cluster.Cluster;
import io.quorate.it.support.cluster.ClusterPlan;
import io.quorate.it.support.cluster.NodeHandle;
import io.quorate.it.support.util.Command;
import io.quorate.it.support.util.Python;
import io.quorate.it.upgrade.Releases.Release;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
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
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Runs what earlier releases have shipped, unchanged, against today's nodes: with today's clients,
 * and with their own. The files come from Git's history.
 */
@Timeout(1800)
@Isolated("takes all the CPU time that it can get")
final class ReleasedProgramsIT {
  private static final int RECENT_RELEASES = 2;

  private final AcceptedDifferences accepted = AcceptedDifferences.read();

  @RegisterExtension private final Nodes nodes = new Nodes();

  /** The releases before 1.0 have no client. */
  static List<Release> all() {
    return Arrays.stream(Release.values())
        .filter(release -> release.compareTo(Release.V1_0) >= 0 && release != Release.THIS)
        .toList();
  }

  static List<Release> recent() {
    return all().subList(all().size() - RECENT_RELEASES, all().size());
  }

  static List<Release> earlier() {
    return all().subList(0, all().size() - RECENT_RELEASES);
  }

  @ParameterizedTest
  @MethodSource("recent")
  void programsOfARecentReleaseStillWork(Release release) throws IOException {
    Workspace own = Workspace.withOwnClients(release, folder("own"));
    checkWithTodaysClients(release, labelAsOwn(new ReleasedTests(own).scenarios()));
  }

  @ParameterizedTest
  @Tag("soak")
  @MethodSource("earlier")
  void programsOfAnEarlierReleaseStillWork(Release release) throws IOException {
    Workspace own = Workspace.withOwnClients(release, folder("own"));
    checkWithTodaysClients(release, labelAsOwn(new ReleasedTests(own).scenarios()));
  }

  @ParameterizedTest
  @Tag("soak")
  @MethodSource("all")
  void examplesWorkWithTheClientsOfTheirRelease(Release release) throws IOException {
    Workspace own = Workspace.withOwnClients(release, folder("own"));
    assertThat(checkEach(release, labelAsOwn(new ReleasedExamples(own).all()))).isEmpty();
  }

  @Test
  void plantedChangeOfAClientIsFound() throws IOException {
    Path planted = folder("planted");
    Command.output(new ProcessBuilder("cp", "-R", Python.PROJECT + "/src", planted.toString()));
    Path file = planted.resolve("quorate/_core/transactions.py");
    // Every name and signature stays, but an update now drops the time to live.
    Files.writeString(file, Files.readString(file).replace("\"keep\" if entry else None", "None"));
    Workspace today = Workspace.withTodaysClients(Release.V1_4, folder("today"));
    Workspace changed = new Workspace(today.root(), today.classPath(), planted);
    Suite suite = new ReleasedTests(changed).pythonTests("test_transactions.py");
    String url = nodes.processes(ClusterPlan.of(0)).leader().url();

    assertThat(start(Release.V1_4, suite, url).join().get())
        .hasSize(2)
        .allMatch(difference -> difference.contains("keeps_the_ttl"));
  }

  @Test
  void acceptedDifferenceNeedsAWrongResultAndAFailingTest() {
    assertThatThrownBy(() -> new AcceptedDifferences("V1_5 | Java tests | a test\n"))
        .hasMessageContaining("the wrong result");
    Set<String> tests = accepted.tests(Release.V1_5, "TypeScript tests");
    Results allPass = new Results(tests, Map.of());
    var differences = new Differences(Release.V1_5, "TypeScript tests", accepted);
    assertThat(differences.find(allPass, failed -> allPass))
        .isNotEmpty()
        .allMatch(difference -> difference.contains("no longer fails"));
  }

  @Test
  void failedTestMustPassInItsSecondRun() {
    var differences = new Differences(Release.V1_5, "a suite", accepted);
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
  private void checkWithTodaysClients(Release release, List<Suite> furtherScenarios)
      throws IOException {
    Workspace today = Workspace.withTodaysClients(release, folder("today"));
    ReleasedTests tests = new ReleasedTests(today);
    String single = cluster(0, "scenarios").leader().url();
    String follower = cluster(1, "tests").follower(1).url();
    List<CompletableFuture<Supplier<List<String>>>> running = new ArrayList<>();
    tests.scenarios().forEach(suite -> running.add(start(release, suite, single)));
    furtherScenarios.forEach(suite -> running.add(start(release, suite, single)));
    tests.clientTests().forEach(suite -> running.add(start(release, suite, follower)));

    List<String> differences;
    try {
      differences = checkEach(release, new ReleasedExamples(today).all());
    } finally {
      CompletableFuture.allOf(running.toArray(CompletableFuture<?>[]::new)).join();
    }
    running.forEach(suite -> differences.addAll(suite.join().get()));

    assertThat(differences).withFailMessage(() -> String.join("\n", differences)).isEmpty();
  }

  /** Starts the first run. Its result makes a second if necessary, and gives the differences. */
  private CompletableFuture<Supplier<List<String>>> start(
      Release release, Suite suite, String url) {
    var differences = new Differences(release, suite.name(), accepted);
    return CompletableFuture.supplyAsync(
            () -> suite.run().apply(url), task -> new Thread(task).start())
        .thenApply(
            first -> () -> differences.find(first, failed -> suite.rerun().apply(url, failed)));
  }

  private List<String> checkEach(Release release, List<Suite> suites) {
    List<String> differences = new ArrayList<>();
    for (Suite suite : suites) {
      Supplier<Results> run = () -> onNewCluster(suite.name(), suite.run());
      differences.addAll(
          new Differences(release, suite.name(), accepted).find(run.get(), failed -> run.get()));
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
