package io.quorate.admin.diff;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.admin.importer.DumpMarkers;
import io.quorate.admin.undo.Store;
import io.quorate.admin.undo.Store.Run;
import io.quorate.client.Operation;
import io.quorate.command.LoopbackPort;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Comparisons of real nodes, exports and backup files. */
final class DiffTest {
  private static final Duration HOUR = Duration.ofHours(1);

  @TempDir Path files;
  private Store store;

  @BeforeEach
  void start() {
    store = new Store(files);
  }

  @AfterEach
  void stop() {
    store.close();
  }

  private String file(String name, String text) throws IOException {
    return Files.writeString(files.resolve(name), text).toString();
  }

  private String export(String name) throws IOException {
    return file(name, store.run("export").out());
  }

  private String backup(String name) {
    String file = files.resolve(name).toString();
    assertThat(store.run("backup", file).status()).isZero();
    return file;
  }

  @Test
  void everyKindOfSideShowsTheSameDifferences() throws IOException {
    List.of("c/changed", "c/equal", "c/removed", "c/gone", "other")
        .forEach(key -> store.put(key, "old"));
    store.client().delete("c/gone");
    List<String> older = List.of(export("old.jsonl"), backup("old.snapshot"));
    List.of("c/added", "c/changed", "other").forEach(key -> store.put(key, "new"));
    store.client().delete("c/removed");
    List<String> newer = List.of(export("new.jsonl"), backup("new.snapshot"), store.url());

    for (String after : newer) {
      for (String before : older) {
        Run diff = store.run("diff", before, after, "--prefix", "c/");
        assertThat(diff.out())
            .isEqualTo(
                "added\tc/added\tnew\nchanged\tc/changed\told\tnew\nremoved\tc/removed\told\n");
        assertThat(diff.err()).endsWith("1 added, 1 changed, 1 removed, 1 equal\n");
        assertThat(diff.status()).isOne();
      }
      assertThat(store.run("diff", after)).extracting(Run::status, Run::out).containsExactly(0, "");
    }
  }

  @Test
  void binaryValuesAndControlCharactersSurviveBothFormats() throws IOException {
    store.client().put("a\tb", new byte[] {-1, 0});
    String before = export("old.jsonl");
    store.put("a\tb", "two\nlines");
    store.put("new", "");

    assertThat(store.run("diff", before).out())
        .isEqualTo("changed\ta\\tb\t\\xff\\x00\ttwo\\nlines\nadded\tnew\t\n");
    assertThat(store.run("diff", before, "--json").out())
        .isEqualTo(
            """
            {"change":"changed","key":"a\\tb","old":{"value_base64":"/wA="},"new":{"value":"two\\nlines"}}
            {"change":"added","key":"new","old":null,"new":{"value":""}}
            """);
  }

  @Test
  void kindOfLifetimeIsADifferenceButARenewalIsNot() throws IOException {
    store.client().write(Operation.put("lease", "").ttl(HOUR));
    store.put("value", "1");
    String before = export("old.jsonl");
    store.client().write(Operation.renew("lease", HOUR.multipliedBy(2)));
    store.client().write(Operation.put("value", "1").lease("lease"));

    assertThat(store.run("diff", before).out())
        .isEqualTo("changed\tvalue\t1\t1\tpermanent\tlease lease\n");
  }

  @Test
  void keysBeyondMemoryAreComparedAcrossPrefixes() {
    store.fill("old/", 3_000, "v".repeat(500));
    store.fill("new/", 3_000, "v".repeat(500));
    store.put("old/\uffff", "1");
    store.put("old/\ud83d\ude00", "1");
    store.put("new/\ud83d\ude00", "1");

    Run diff = store.run("diff", store.url(), "--old-prefix", "old/", "--prefix", "new/");

    assertThat(diff.out()).isEqualTo("removed\tnew/\uffff\t1\n");
    assertThat(diff.err()).endsWith("3001 equal\n");
  }

  @Test
  void standardInputMayHaveAnyFormatOfImport() {
    store.put("port", "80");
    var input = new ByteArrayInputStream("{\"port\": 80}".getBytes(UTF_8));

    assertThat(store.pipe(input, "diff", "-")).isEqualTo(new Run(0, "", ""));
  }

  @Test
  void misspelledPrefixGetsAWarning() {
    assertThat(store.run("diff", store.url(), "--prefix", "none/").err()).contains("--prefix");
  }

  @Test
  void noFailureLooksLikeADifference() throws IOException {
    store.put("a", "1");
    String whole = export("whole.jsonl");
    Path damaged = Path.of(backup("damaged.snapshot"));
    byte[] bytes = Files.readAllBytes(damaged);
    Files.write(damaged, Arrays.copyOf(bytes, bytes.length - 10));
    String down = "http://127.0.0.1:" + LoopbackPort.next();
    for (List<String> arguments :
        List.of(
            List.of("diff", file("cut.jsonl", DumpMarkers.BEGIN)),
            List.of("diff", damaged.toString()),
            List.of("diff", files.resolve("missing").toString()),
            List.of("diff", files.toString()),
            List.of("diff", whole, down, "--timeout", "100ms"),
            List.of("diff", whole, whole, "--url", store.url()),
            List.of("diff", whole, "--old-at", "1.1"),
            List.of("diff", whole, "--new-at", "1.1"),
            List.of("diff", whole, "--old-token-file", whole),
            List.of("diff", "-", "-"))) {
      Run diff = store.run(arguments.toArray(String[]::new));
      assertThat(diff.status()).as("%s", arguments).isEqualTo(2);
      assertThat(diff.out()).isEmpty();
      assertThat(diff.err()).hasLineCount(1);
    }
  }

  @Test
  void adviceOnAStoppedNodeNamesTheArgumentThatHasItsUrl() throws IOException {
    try (LoopbackPort closed = LoopbackPort.reserve()) {
      String url = "http://" + LoopbackPort.HOST + ":" + closed.number();

      assertThat(store.run("diff", url, "--timeout", "1s").err()).endsWith("one in OLD\n");
    }
  }

  @Test
  void tokenOfOneClusterDoesNotGoToTheOther() throws IOException {
    String accounts = files.resolve("accounts").toString();
    String token = store.run("token", "reader", "read", "--file", accounts).out().strip();
    try (var secured =
        new Store(
            files,
            Map.of("AUTH_FILE", accounts, "CLUSTER_TOKEN", store.run("token").out().strip()))) {
      Map<String, String> variables = Map.of("QUORATE_TOKEN", token);
      String tokenFile = file("token", token);

      Run refused = store.run(variables, "diff", secured.url());

      assertThat(refused.status()).isEqualTo(2);
      assertThat(refused.err()).startsWith("OLD: ").endsWith("--old-token-file\n");
      assertThat(store.run("diff", secured.url(), "--old-token-file", tokenFile).status()).isZero();
      assertThat(store.run(variables, "diff", secured.url(), export("empty")).status()).isZero();
      assertThat(store.run(variables, "diff", store.url(), secured.url()).status()).isZero();
    }
  }
}
