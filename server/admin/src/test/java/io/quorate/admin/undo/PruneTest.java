package io.quorate.admin.undo;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.admin.importer.DumpMarkers;
import io.quorate.admin.undo.Store.Run;
import io.quorate.client.Operation;
import io.quorate.command.ExitStatus;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code import --prune} and {@code --replace-prefix}, on a real node. */
final class PruneTest {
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

  private String input(String text) throws IOException {
    return Files.writeString(files.resolve("input"), text).toString();
  }

  private Run pipe(String text, String arguments) {
    return store.pipe(new ByteArrayInputStream(text.getBytes(UTF_8)), arguments.split(" ", -1));
  }

  @Test
  void previewOffersACommandThatWritesOnlyDifferencesAndCanBeUndone() throws IOException {
    String same = store.put("c/same", "1");
    store.put("c/changed", "old");
    store.client().put("c/extra", new byte[] {-1, 0});
    store.put("other", "kept");
    String before = store.run("export").out();
    String file =
        input(
            """
            [{"key":"x/same","value":"1"}, {"key":"x/new","value_base64":"/gE="},
             {"key":"x/changed","value":"new"}]""");

    Run preview =
        store.run(
            ("import "
                    + file
                    + " --prune c/ --replace-prefix x/ c/ --format quorate --dry-run"
                    + " --etcd-leases skip --skip-invalid-keys --w 0")
                .split(" ", -1));
    assertThat(preview.out())
        .startsWith("overwrite\tc/changed\tnew\ndelete\tc/extra\ncreate\tc/new\t\\xfe\\x01\n");
    assertThat(store.run("export").out()).isEqualTo(before);

    Run applied = store.run(preview.offered());
    assertThat(applied.status()).isZero();
    assertThat(store.values("")).containsOnlyKeys("c/same", "c/changed", "c/new", "other");
    assertThat(store.client().get("c/new").orElseThrow().value()).containsExactly(-2, 1);
    assertThat(store.client().get("c/same").orElseThrow().revision()).hasToString(same);
    assertThat(store.run(preview.offered()).out()).startsWith("changed 0 keys");

    assertThat(store.run(applied.offered()).status()).isZero();
    assertThat(store.run("export").out()).isEqualTo(before);
  }

  @Test
  void inputThatIsCutOffAnywherePrunesNothing() {
    store.put("c/a", "1");
    store.put("c/b", "2");
    for (String whole :
        List.of(
            store.run("export").out().strip(),
            "[{\"key\":\"c/a\",\"value\":\"1\"},{\"key\":\"c/b\",\"value\":\"2\"}]",
            "{\"c/a\":1,\"c/b\":2}")) {
      for (int length = 0; length < whole.length(); length++) {
        Run cut = pipe(whole.substring(0, length), "import --prune c/ --yes");
        assertThat(cut.status()).as(whole.substring(0, length)).isEqualTo(ExitStatus.BAD_USAGE);
        assertThat(cut.err()).hasLineCount(1).doesNotContain("grep");
      }
      assertThat(pipe(whole, "import --prune c/ --yes").out()).startsWith("changed 0 keys");
    }
  }

  @Test
  void inputThatCannotStandForThePrefixIsRefused() {
    store.put("c/kept", "1");
    String line = "{\"key\":\"c/a\",\"value\":\"1\"}";
    Map<String, String> causes =
        Map.of(
            "{}",
            "no keys",
            DumpMarkers.BEGIN + DumpMarkers.END,
            "no keys",
            "[{\"key\":\"c/kept\",\"deleted\":true}]",
            "no keys",
            line,
            "cut off",
            DumpMarkers.BEGIN + DumpMarkers.END + line,
            "cut off",
            "{\"c/a\":1,\"d/a\":1}",
            "'d/a' does not begin with 'c/'",
            "[{\"key\":\"c/a\",\"value\":\"1\",\"revision\":\"1.1\"}]",
            "rollback file",
            "{\"c/a\":1,\"c/z\":\"" + "v".repeat(2 << 20) + "\"}",
            "c/z");
    causes.forEach(
        (text, cause) -> {
          Run refused = pipe(text, "import --prune c/ --yes");
          assertThat(refused.status()).as(cause).isEqualTo(ExitStatus.BAD_USAGE);
          assertThat(refused.err()).contains(cause);
        });
    String limited = "{\"kvs\":[{\"key\":\"Yy9h\",\"value\":\"MQ==\"}],\"more\":true}";
    assertThat(pipe(limited, "import --prune c/ --yes --format etcd").err()).contains("--limit");
    assertThat(store.values("")).containsOnlyKeys("c/kept");
  }

  @Test
  void contradictoryOptionsChangeNothing() {
    store.put("kept", "1");
    for (String options :
        List.of(
            "--yes",
            "--prune= --yes",
            "--prune a --yes --dry-run",
            "--prune a --yes --if-absent",
            "--prune a --yes --unchanged-since soon",
            "--replace-prefix a b --replace-prefix c d")) {
      assertThat(pipe("{\"a\":1}", "import " + options).status())
          .as(options)
          .isEqualTo(ExitStatus.BAD_USAGE);
    }
    assertThat(store.values("")).containsOnlyKeys("kept");
    assertThat(pipe("{\"a\":1}", "import --prune= --all-keys --yes").status()).isZero();
    assertThat(store.values("")).containsOnlyKeys("a");
  }

  @Test
  void keysWrittenAfterThePreviewAreConflicts() throws IOException {
    List.of("c/a", "c/b", "c/c").forEach(key -> store.put(key, "old"));
    Run preview = store.run("import", input("{\"c/a\":1,\"c/b\":1,\"c/c\":1}"), "--prune", "c/");
    store.put("c/a", "theirs");
    store.client().delete("c/b");
    store.put("c/unseen", "theirs");

    Run applied = store.run(preview.offered());

    assertThat(applied.status()).isEqualTo(ExitStatus.CONDITION_FAILED);
    assertThat(store.values(""))
        .isEqualTo(Map.of("c/a", "theirs", "c/c", "1", "c/unseen", "theirs"));
  }

  @Test
  void locksAndLeasesStayAndOtherExpiringKeysNeedTheirFlag() throws IOException {
    store.client().write(Operation.put("c/lease", "").ttl(HOUR));
    store.client().write(Operation.put("c/attached", "").lease("c/lease"));
    store.client().write(Operation.put("c/session", "").ttl(HOUR));
    long expiry = System.currentTimeMillis() + HOUR.toMillis();
    String file = input("[{\"key\":\"c/new\",\"value\":\"\",\"expires_at_ms\":" + expiry + "}]");

    Run without = store.run("import", file, "--prune", "c/", "--yes");
    assertThat(without.status()).isEqualTo(ExitStatus.NOT_FOUND);
    assertThat(without.err()).contains("--expiring");
    assertThat(store.values("")).containsOnlyKeys("c/lease", "c/attached", "c/session");

    store.run("import", file, "--prune", "c/", "--yes", "--expiring");
    assertThat(store.values("")).containsOnlyKeys("c/lease", "c/attached", "c/new");
    assertThat(store.client().get("c/new").orElseThrow().expiresAt()).isPresent();
  }

  @Test
  void skippedLeaseOfEtcdDoesNotBecomePermanent() {
    String etcd =
        """
        {"kvs":[{"key":"Yy9h","value":"MQ=="},{"key":"Yy9i","value":"MQ==","lease":7}]}""";

    assertThat(pipe(etcd, "import --prune c/ --yes --etcd-leases skip").status()).isZero();

    assertThat(store.values("")).containsOnlyKeys("c/a");
  }

  @Test
  void importThatStopsMidwayCanBeUndone() throws IOException {
    try (var small = new Store(files, Map.of("MAX_STORE_BYTES", "1048576"))) {
      small.put("c/", "old");
      String file =
          input(
              IntStream.range(0, 3_000)
                  .mapToObj(i -> "\"c/" + i + "\":\"" + "v".repeat(500) + "\"")
                  .collect(Collectors.joining(",", "{", "}")));

      Run stopped = small.run("import", file, "--prune", "c/", "--yes");

      assertThat(stopped.status()).isEqualTo(ExitStatus.UNKNOWN_OUTCOME);
      List<String[]> offered = Store.commandsIn(stopped.err());
      assertThat(Arrays.asList(offered.get(1))).contains("import", file, "--unchanged-since");
      assertThat(small.run(offered.get(0)).status()).isZero();
      assertThat(small.values("")).isEqualTo(Map.of("c/", "old"));
    }
  }

  @Test
  void replacedPrefixAlsoMovesItsLeases() {
    store.client().write(Operation.put("old/lease", "").ttl(HOUR));
    store.client().write(Operation.put("outside", "").ttl(HOUR));
    store.client().write(Operation.put("old/a", "1").lease("old/lease"));
    store.client().write(Operation.put("old/b", "2").lease("outside"));

    Run run = pipe(store.run("export", "old/").out(), "import --replace-prefix old/ new/");

    assertThat(run.out()).isEqualTo("imported 3 keys\n");
    assertThat(store.client().get("new/a").orElseThrow().lease()).contains("new/lease");
    assertThat(store.client().get("new/b").orElseThrow().lease()).contains("outside");
  }

  @Test
  void replacementThatDoesNotFitAKeyWritesNothing() {
    for (String prefixes : List.of("odl/ new/", "old/ " + "n".repeat(512), "old/a ")) {
      assertThat(pipe("{\"old/a\":1}", "import --replace-prefix " + prefixes).status())
          .isEqualTo(ExitStatus.BAD_USAGE);
    }
    assertThat(store.values("")).isEmpty();
  }
}
