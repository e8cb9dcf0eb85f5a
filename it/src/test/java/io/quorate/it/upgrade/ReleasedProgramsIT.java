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
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Runs what earlier releases have shipped, unchanged, against today's nodes: with today's clients,
 * and with their own. The files come from Git's history.
 */
@Timeout(1800)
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

    assertThat(check(Release.V1_4, suite.name(), () -> suite.run().apply(url)))
        .hasSize(2)
        .allMatch(difference -> difference.contains("keeps_the_ttl"));
  }

  @Test
  void acceptedDifferenceNeedsAWrongResultAndAFailingTest() {
    assertThatThrownBy(() -> new AcceptedDifferences("V1_5 | Java tests | a test\n"))
        .hasMessageContaining("the wrong result");
    Set<String> tests = accepted.tests(Release.V1_5, "TypeScript tests");
    assertThat(check(Release.V1_5, "TypeScript tests", () -> new Results(tests, Map.of())))
        .isNotEmpty()
        .allMatch(difference -> difference.contains("no longer fails"));
  }

  /** The tests and scenarios run at once, because most of their time is spent waiting. */
  private void checkWithTodaysClients(Release release, List<Suite> furtherScenarios)
      throws IOException {
    Workspace today = Workspace.withTodaysClients(release, folder("today"));
    ReleasedTests tests = new ReleasedTests(today);
    String single = cluster(0, "scenarios").leader().url();
    String follower = cluster(1, "tests").follower(1).url();
    List<CompletableFuture<List<String>>> running = new ArrayList<>();
    tests.scenarios().forEach(suite -> running.add(start(release, suite, single)));
    furtherScenarios.forEach(suite -> running.add(start(release, suite, single)));
    tests.clientTests().forEach(suite -> running.add(start(release, suite, follower)));

    List<String> differences = checkEach(release, new ReleasedExamples(today).all());
    running.forEach(suite -> differences.addAll(suite.join()));

    assertThat(differences).withFailMessage(() -> String.join("\n", differences)).isEmpty();
  }

  private CompletableFuture<List<String>> start(Release release, Suite suite, String url) {
    return CompletableFuture.supplyAsync(
        () -> check(release, suite.name(), () -> suite.run().apply(url)),
        task -> new Thread(task).start());
  }

  private List<String> checkEach(Release release, List<Suite> suites) {
    List<String> differences = new ArrayList<>();
    for (Suite suite : suites) {
      differences.addAll(check(release, suite.name(), () -> runOnNewCluster(suite)));
    }
    return differences;
  }

  private Results runOnNewCluster(Suite suite) {
    Cluster cluster = cluster(2, suite.name().replace(' ', '-'));
    try {
      return suite.run().apply(cluster.leader().url());
    } finally {
      cluster.nodes().forEach(NodeHandle::destroy);
    }
  }

  /**
   * Returns the differences that are not accepted. A released test that is flaky cannot be
   * repaired, so a test counts as failed only if it does not pass in a second run either.
   */
  private List<String> check(Release release, String suite, Supplier<Results> run) {
    Set<String> expected = accepted.tests(release, suite);
    Results first = run.get();
    Map<String, String> failed = new TreeMap<>(first.failed());
    failed.keySet().removeAll(expected);
    System.out.println(
        release
            + " | "
            + suite
            + ": "
            + first.passed().size()
            + " passed, failed: "
            + first.failed().keySet());
    if (!failed.isEmpty()) {
      Results second = run.get();
      if (!second.failed().containsKey(Results.WHOLE_SUITE)) {
        failed.keySet().retainAll(second.failed().keySet());
      }
    }
    expected.stream()
        .filter(test -> !first.failed().containsKey(test))
        .forEach(
            test ->
                failed.put(test, "no longer fails: remove it from " + AcceptedDifferences.FILE));
    return failed.entrySet().stream()
        .map(test -> release + " | " + suite + " | " + test.getKey() + "\n" + test.getValue())
        .toList();
  }

  private static List<Suite> labelAsOwn(List<Suite> suites) {
    return suites.stream()
        .map(suite -> new Suite(suite.name() + " with the released client", suite.run()))
        .toList();
  }

  private Cluster cluster(int followers, String name) {
    return nodes.processesOn(folder(name), ClusterPlan.of(followers));
  }

  private Path folder(String name) {
    return nodes.directory().resolve(name);
  }
}
