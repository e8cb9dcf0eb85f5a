package io.quorate.it.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.quorate.client.Operation;
import io.quorate.client.QuorateClient;
import io.quorate.command.CommandRunner;
import io.quorate.command.ExitStatus;
import io.quorate.command.Terminal;
import io.quorate.it.Nodes;
import io.quorate.it.support.client.Access;
import io.quorate.it.support.cluster.ClusterPlan;
import io.quorate.it.support.process.ProcessNode;
import io.quorate.it.support.util.Command;
import io.quorate.it.support.util.Jars;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** {@code export}, {@code import} and {@code batch} against a node. */
final class DataCommandsIT {
  private static final String ODD_KEY = "../a b+%/?#\u00e9\ud83d\ude00\n\0";

  @RegisterExtension private final Nodes nodes = new Nodes();
  private String url = "";

  private QuorateClient start(ClusterPlan plan) {
    url = nodes.processes(plan).leader().url();
    return QuorateClient.builder(url).credentials(Access.adminCredentials().forClient()).build();
  }

  private Map<String, String> variables() {
    Map<String, String> variables = new HashMap<>(Access.commandEnvironment());
    variables.put("QUORATE_URL", url);
    return variables;
  }

  /**
   * Runs a command in this JVM, with input as PowerShell saves it. Returns its output and errors.
   */
  private String run(int status, String input, String command) {
    var out = new ByteArrayOutputStream();
    var in =
        new ByteArrayInputStream(
            ("\ufeff" + input.replace("\n", "\r\n")).getBytes(StandardCharsets.UTF_16LE));
    var terminal =
        new Terminal(in, out, new PrintStream(out, true, StandardCharsets.UTF_8), variables());
    int actual = CommandRunner.run("help", terminal, command.split(" ", -1));
    String printed = out.toString(StandardCharsets.UTF_8).strip();
    assertThat(actual).as("%s", printed).isEqualTo(status);
    return printed;
  }

  private static byte[] binary(int length) {
    byte[] bytes = new byte[length];
    new SplittableRandom(length).nextBytes(bytes);
    return bytes;
  }

  private static String line(String key, String value) {
    return "{\"key\":\"" + key + "\",\"value\":\"" + value + "\"}\n";
  }

  private static String lines(int count, int step, String value) {
    return IntStream.range(0, count)
        .mapToObj(i -> line("k/" + i * step, value))
        .collect(Collectors.joining());
  }

  @Test
  void exportAndListingComeBackWithTheirBytesExpiryAndLease() {
    try (QuorateClient client = start(ClusterPlan.of(0))) {
      Map<String, byte[]> values =
          Map.of(
              "p/" + ODD_KEY,
              binary(9),
              "p/empty",
              new byte[0],
              "p/large",
              binary(1 << 20),
              "p/zeros",
              new byte[1 << 20]);
      values.forEach(client::put);
      client.put("other", "not exported");
      client.write(Operation.put("p/lease", "").ttl(Duration.ofDays(1)));
      client.write(Operation.put("p/attached", "").lease("p/lease"));
      Instant expiry = client.get("p/lease").orElseThrow().expiresAt().orElseThrow();
      String exported = run(0, "", "export p/");
      assertThat(exported).isASCII();
      String stale =
          """
          {"key":"p/expired","value":"","expires_at_ms":1}
          {"key":"p/in-grace","value":"","expires_at_ms":1,"grace_ms":600000}
          {"key":"p/orphan","value":"","lease":"p/expired"}
          {"key":"p/empty","value":"","lease":"p/lease"}
          """;
      for (String dump : List.of(exported, run(0, "", "list p/ --json --values"))) {
        client.deletePrefix("p/");
        assertThat(run(0, stale + dump, "import -"))
            .endsWith(
                "imported 7 keys; skipped 1 expired, 1 whose lease does not exist, 1 repeated later in the input");
        values.forEach(
            (key, value) -> assertThat(client.get(key).orElseThrow().value()).isEqualTo(value));
        assertThat(client.get("p/in-grace").orElseThrow().expiresAt().orElseThrow())
            .isAfter(Instant.now());
        assertThat(client.get("p/attached").orElseThrow().lease()).contains("p/lease");
        assertThat(client.get("p/empty").orElseThrow().lease()).isEmpty();
        assertThat(client.get("p/lease").orElseThrow().expiresAt().orElseThrow())
            .isBetween(expiry.minusSeconds(60), expiry.plusSeconds(60));
      }
    }
  }

  @Test
  void importChecksFirstAndRespectsLimitsAndExistingKeys() {
    try (QuorateClient client =
        start(
            ClusterPlan.of(0).with("MAX_VALUE_BYTES", "8192").with("MAX_STORE_BYTES", "2000000"))) {
      String old = lines(1_200, 2, "old");
      assertThat(run(2, old + "{", "import")).contains("line 1201");
      assertThat(run(2, old + line("k/5", "v".repeat(8_193)), "import"))
          .contains("line 1201", "8192");
      assertThat(run(0, old, "import --dry-run")).endsWith("would import 1200 keys");
      assertThat(client.list("")).isEmpty();

      run(0, old, "import");
      for (String flags : List.of(" --dry-run", "")) {
        assertThat(run(0, lines(2_500, 1, "new"), "import --if-absent --json" + flags))
            .contains("\"imported\":1300,\"existing\":1200,");
      }
      assertThat(client.list(""))
          .hasSize(2_500)
          .filteredOn(entry -> entry.text().equals("old"))
          .hasSize(1_200);
      assertThat(run(5, lines(400, 1, "v".repeat(8_000)), "import"))
          .contains("stopped after", "the store takes");
    }
  }

  @Test
  void importWarnsOnlyIfItEmptiesAValue() {
    try (QuorateClient client = start(ClusterPlan.of(0))) {
      run(0, line("a", "1") + line("b", "") + line("c", "3") + line("d", "4"), "import");
      String mixed = line("a", "") + line("b", "") + line("c", "") + line("d", "5") + line("e", "");
      assertThat(run(0, mixed, "import --dry-run")).contains("empties 2 keys", "'a'");
      assertThat(run(0, mixed, "import --if-absent")).doesNotContain("warning");

      String keysOnly = "{\"header\":{},\"kvs\":[{\"key\":\"YQ==\"}],\"count\":1}";
      assertThat(run(0, keysOnly, "import")).contains("warning: the input empties 1 key ");
      assertThat(client.get("a").orElseThrow().value()).isEmpty();
      assertThat(run(0, keysOnly, "import")).doesNotContain("warning");
    }
  }

  @Test
  void exportThatBreaksOffCannotBeImported() {
    ProcessNode node = nodes.processes(ClusterPlan.of(0)).leader();
    url = node.url();
    run(0, lines(1_001, 1, "v"), "import");
    List<String> whole = run(0, "", "export").lines().toList();
    for (int kept : List.of(1, 500, whole.size() - 1)) {
      assertThat(run(2, String.join("\n", whole.subList(0, kept)), "import")).contains("cut off");
    }
    node.kill();
    assertThat(run(2, run(1, "", "export --timeout 2s"), "import")).contains("the export failed");
  }

  @Test
  void exportShowsOneMomentWhileBatchesMoveAKey() {
    try (QuorateClient client = start(ClusterPlan.of(2))) {
      // The keys that the batches write are on the first and on the last page.
      run(0, lines(6_000, 1, "v".repeat(200)), "import");
      client.put("k/!0", "order");
      var stopped = new AtomicBoolean();
      CompletableFuture<Void> mover =
          CompletableFuture.runAsync(
              () -> {
                for (int move = 0; !stopped.get(); move++) {
                  client.batch(
                      List.of(
                          Operation.delete(placeOf(move)),
                          Operation.put(placeOf(move + 1), "order")));
                }
              });
      try {
        for (int export = 0; export < 10; export++) {
          List<String> keys =
              run(0, "", "export k/").lines().filter(line -> line.contains("\"key\"")).toList();
          assertThat(keys.size()).isEqualTo(6_001);
          assertThat(keys).filteredOn(line -> line.contains("order")).hasSize(1);
        }
      } finally {
        stopped.set(true);
        mover.join();
      }
    }
  }

  private static String placeOf(int move) {
    return (move % 2 == 0 ? "k/!" : "k/~") + move;
  }

  @Test
  void batchPrintsItsResultsOrExitsWithTheCause() {
    try (QuorateClient client = start(ClusterPlan.of(0))) {
      String add = "{\"op\":\"add\",\"key\":\"\u00e9\",\"amount\":5}";
      String check = "{\"op\":\"check\",\"key\":\"k\",\"if_match\":[\"1.8\",\"1.9\"]}";
      assertThat(run(0, "[" + add + "]", "batch")).contains("\"sum\":5");
      assertThat(run(0, "[{\"op\":\"get\",\"key\":\"\u00e9\"}]", "batch"))
          .contains("\"value\":\"5\"");
      assertThat(run(ExitStatus.CONDITION_FAILED, "[" + add + "," + check + "]", "batch"))
          .contains("item 2: the condition");
      client.put("text", "five");
      assertThat(
              run(
                  ExitStatus.FAILED,
                  "[" + add + "," + add.replace("\u00e9", "text") + "]",
                  "batch"))
          .contains("item 2: the value");
      run(ExitStatus.CONDITION_FAILED, "[" + check + "]", "batch");
      for (String invalid : List.of("", "[", "[]", add, "[{\"op\":\"get\"}]")) {
        assertThat(run(ExitStatus.BAD_USAGE, invalid, "batch")).hasLineCount(1);
      }
      assertThat(client.get("\u00e9").orElseThrow().text()).isEqualTo("5");
    }
  }

  @Test
  void importFromEtcdMatchesByteForByte() throws Exception {
    assumeTrue(Etcd.isInstalled(), "etcd is not installed");
    Map<String, byte[]> values =
        new HashMap<>(Map.of(ODD_KEY, binary(1 << 20), "k".repeat(512), binary(1)));
    IntStream.range(0, 1_500).forEach(i -> values.put("/registry/" + i, binary(i)));
    String dump;
    try (Etcd etcd = new Etcd(nodes.directory())) {
      etcd.putAll(values);
      etcd.control(
          "put", "leased", "v", "--lease", etcd.control("lease", "grant", "600").split(" ", -1)[1]);
      dump = etcd.control("get", "", "--prefix", "-w", "json");
    }
    try (QuorateClient client = start(ClusterPlan.of(0))) {
      assertThat(run(2, dump, "import")).contains("--etcd-leases");
      assertThat(run(0, dump, "import --etcd-leases skip"))
          .endsWith("imported 1502 keys; skipped 1 expired");
      assertThat(client.list(""))
          .hasSize(values.size())
          .allMatch(entry -> Arrays.equals(entry.value(), values.get(entry.key())));
      run(0, dump, "import --etcd-leases 1h --if-absent");
      assertThat(client.get("leased").orElseThrow().expiresAt()).isPresent();
    }
  }

  @Test
  @Tag("soak")
  void millionKeysPassThroughPipesAndASmallHeap() {
    url = nodes.processes(ClusterPlan.of(0).withHeap(768)).leader().url();
    String script =
        """
        set -eo pipefail
        java=$0 jar=$1
        quorate() { "$java" -Xmx16m -XX:+UseSerialGC -jar "$jar" "$@"; }
        quorate import <(echo '{'; seq 999999 | sed 's/.*/"key-&":"value-&",/'; echo '"last":""}')
        quorate export | quorate import --if-absent
        """;
    String jar = Installation.ARCHIVES.resolve("quorate.jar").toString();
    assertThat(
            Command.output(
                    Jars.builder(List.of("bash", "-c", script, Jars.java(), jar), variables()))
                .lines())
        .containsExactly(
            "imported 1000000 keys", "imported 0 keys; skipped 1000000 already in the cluster");
  }
}
