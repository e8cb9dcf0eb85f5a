package io.quorate.bench.publish;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.quorate.bench.SyntheticRun;
import io.quorate.bench.results.Row;
import java.io.IOException;
import java.nio.file.Files;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

final class GeneratorTest {
  private final ObjectNode json = SyntheticRun.json();

  @BeforeEach
  void addVersionsOfPeers() {
    json.withObject("/tools")
        .put("valkey-server", "8.0.1")
        .put("etcd", "3.6.0")
        .put("zookeeper", "3.9.6");
  }

  @Test
  void everyRowIsInOneSection() {
    assertThat(Section.allRows()).containsExactlyInAnyOrder(Row.values());
  }

  @Test
  void pageShowsTheMedianRoundAndOrientsEachRatio() throws IOException {
    Map<String, String> blocks = new HashMap<>(Blocks.ofPage(new PublishedRun(json)));
    blocks.put(PublishedOverload.BLOCK, "");
    blocks.put(PublishedFiguresTest.LATENCY_BLOCK, "");
    String page = new MarkedText(Files.readString(PublishedFiguresTest.PAGE)).with(blocks);

    assertThat(page)
        .contains(
            "| 512 asynchronous puts | 400/s | 200/s | Valkey | 2.00 (1.00 to 4.00) |",
            "| large store: longest wait of a write | 400 s | 200 s | Valkey | 0.500 (0.250 to 1.00) |",
            "| resident memory of an idle node | 2.00 MB (1.00 to 3.00) |",
            "| PUT | Quorate: 44 s; bare Netty: 12 s |",
            "3,000,000 keys",
            "commit `0123456789ab`");
  }

  @Test
  void pageNamesTheLongestWaitOfAllRounds() {
    assertThat(Blocks.ofPage(new PublishedRun(json)).get("large"))
        .contains("The longest wait of all rounds was 600 s on Quorate, and 200 s on Valkey.");
  }

  @Test
  void pageSaysIfTheWorkloadsOfClientsHadMoreRounds() {
    json.withArray("/rows/0/samples").add(2.0).add(2.0);

    assertThat(Blocks.ofPage(new PublishedRun(json)).get("run"))
        .contains("Rounds: 3, in turns of 5 s; 5 shorter ones for the workloads of clients.");
  }

  @Test
  void readmeNamesTheMeasuredVersionsAndTheYearOfAnOldOne() {
    assertThat(headline()).contains("Valkey 8.0.1, etcd 3.6.0 and ZooKeeper 3.9.6.");

    json.withObject("/tools").put("etcd", "3.4.16");
    assertThat(headline()).contains("Valkey 8.0.1, etcd 3.4.16 (from 2021) and ZooKeeper 3.9.6.");
  }

  @Test
  void readmeExplainsAVariantThatItsTableNames() {
    assertThat(headline()).doesNotContain("backoff");
    json.withObject("/rows/" + List.of(Row.values()).indexOf(Row.TRANSFER) + "/operands")
        .put("peer", "etcd (jetcd, backoff)");
    assertThat(headline()).contains("| etcd (jetcd, backoff) |", "`backoff` means");
  }

  @Test
  void readmeRefusesAPeerWithoutAVersion() {
    json.withObject("/tools").put("etcd", "of unknown version");

    assertThatThrownBy(this::headline).hasMessageEndingWith("it has no version of etcd");
  }

  @Test
  void readmeShowsLossesToo() throws IOException {
    String readme =
        new MarkedText(Files.readString(PublishedFiguresTest.README))
            .with(Blocks.ofReadme(new PublishedRun(json)));

    assertThat(readme).contains("| 2.00 (1.00 to 4.00) |", "| 0.500 (0.250 to 1.00) |");
  }

  @Test
  void chartPutsLossesLeftOfOneAndWinsAsFarRight() {
    assertThat(RatioChart.of(new PublishedRun(json)))
        .contains(
            "class='even' d='M670.0 ",
            "class='worse' cx='585.0'",
            "class='better' cx='755.0'",
            "class='worse' d='M500.0 ");
  }

  @Test
  void editedBlockIsRestoredAndProseIsKept() {
    String text = "a\n<!-- figures: x -->\n\n$1\n\n<!-- end -->\nb";

    assertThat(new MarkedText(text.replace("$1", "2")).with(Map.of("x", "$1\n"))).isEqualTo(text);
    assertThatThrownBy(() -> new MarkedText(text).with(Map.of("x", "", "y", "")))
        .hasMessageContaining("found [x]");
  }

  @Test
  void failedRowIsRefused() {
    json.withObject("/rows/0").put("verdict", "failed").putNull("median");
    assertRefused("ycsb-a is failed");
  }

  /** A second run, of only the first row. */
  private ObjectNode supplement() {
    ObjectNode second = json.deepCopy().put("command", "./quorate bench --only=ycsb-a");
    second.putArray("rows").add(json.at("/rows/0").deepCopy());
    second.putArray("warm_ups");
    return second;
  }

  @Test
  void skippedRowComesFromASupplementThatThePageNames() {
    ObjectNode second = supplement();
    second.withObject("/tools").put("etcd", "3.6.1");
    json.withObject("/rows/0").put("verdict", "skipped").putNull("median").putNull("operands");
    assertRefused("ycsb-a is skipped");

    Map<String, String> page = Blocks.ofPage(new PublishedRun(json, second));

    assertThat(page.get("applications")).contains("| YCSB A (half reads), 32 threads | 400/s |");
    assertThat(page.get("run")).contains("`./quorate bench --only=ycsb-a`", "with etcd 3.6.1:");
  }

  @Test
  void supplementCannotReplaceAMeasuredRow() {
    assertThatThrownBy(() -> new PublishedRun(json, supplement()))
        .hasMessageContaining("it did not skip ycsb-a");
  }

  @Test
  void supplementOfAnotherCommitIsRefused() {
    ObjectNode second = supplement().put("commit", "ba9876543210");

    assertThatThrownBy(() -> new PublishedRun(json, second))
        .hasMessageEndingWith("its supplement differs in commit");
  }

  @Test
  void missingRowIsRefused() {
    json.withArray("/rows").remove(1);
    assertRefused("ycsb-b is missing");
  }

  @Test
  void writesOfNewNodesArePublishedAndRequired() {
    assertThat(Blocks.ofPage(new PublishedRun(json)).get("cold")).contains("first 20 s | 400/s");

    json.withArray("/rows").removeIf(row -> row.path("row").asText().equals("cold-writes"));
    assertRefused("cold-writes is missing");
  }

  @Test
  void rowsOfZooKeeperArePublishedAndRequired() {
    PublishedRun run = new PublishedRun(json);

    assertThat(Blocks.ofPage(run).get("zookeeper"))
        .contains("| one lock, 32 threads | 400/s | 200/s | ZooKeeper |");
    assertThat(RatioChart.of(run)).contains("one lock, 32 threads vs ZooKeeper");
    assertThat(headline()).contains("| ZooKeeper |", "ZooKeeper's reads can be stale.");

    json.withArray("/rows").removeIf(row -> row.path("row").asText().equals("zk-lock"));
    assertRefused("zk-lock is missing");
  }

  @Test
  void rowsOfTypeScriptAndPythonArePublishedAndRequired() {
    assertThat(Blocks.ofPage(new PublishedRun(json)).get("scripts"))
        .contains("| TypeScript: get, one caller | 400/s |", "| Python: put, one thread | 400/s |");

    json.withArray("/rows").removeIf(row -> row.path("row").asText().equals("py-put"));
    assertRefused("py-put is missing");
  }

  @Test
  void runOfTwoRoundsIsRefused() {
    json.put("rounds", 2);
    assertRefused("it has too few rounds");
  }

  @Test
  void comparisonOfTwoRoundsIsRefused() {
    json.withArray("/rows/0/operands/quorate").remove(0);
    json.withArray("/rows/0/operands/other").remove(0);
    assertRefused("ycsb-a has too few rounds");
  }

  @Test
  void uncommittedSourcesAreRefused() {
    json.put("commit", "0123456789ab-dirty");
    assertRefused("its commit is '0123456789ab-dirty'");
  }

  private String headline() {
    return Blocks.ofReadme(new PublishedRun(json)).getOrDefault("headline", "");
  }

  private void assertRefused(String reason) {
    assertThatThrownBy(() -> new PublishedRun(json)).hasMessageEndingWith(reason);
  }
}
