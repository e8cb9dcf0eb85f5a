package io.quorate.admin.undo;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.admin.undo.Store.Run;
import io.quorate.client.Operation;
import io.quorate.client.QuorateClient;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The commands that a history offers lead to the right moments, on a real node. */
final class HistoryTest {
  @TempDir Path files;
  private Store store;
  private QuorateClient client;

  @BeforeEach
  void start() {
    store = new Store(files, 8 << 20);
    client = store.client();
  }

  @AfterEach
  void stop() {
    store.close();
  }

  @Test
  void deleteOfSeveralPagesIsOneLineWhoseCommandBringsBackEveryKey() {
    store.put("c/limits", "100");
    store.fill("c/flag", 1_100, "on");
    Map<String, String> good = store.values("c/");
    client.deletePrefix("c/");

    Run history = store.run("history", "c/", "--prefix", "--summary");

    assertThat(history.out().lines())
        .hasSize(3)
        .endsWith(
            "-\t1.1102 to 1.2202\tdelete\t1101 keys, c/flag0 to c/limits"
                + "\tto go back: quorate revert c/ --at 1.1101");
    assertThat(store.previewAndApply(history.offered()).status()).isZero();
    assertThat(store.values("c/")).isEqualTo(good);
  }

  @Test
  void everyOfferedCommandGoesBackToTheStateBeforeItsLine() {
    for (String value : List.of("good", "bad")) {
      for (int i = 0; i < 6; i++) {
        store.put("c/" + i, value);
      }
    }
    client.delete("c/3");
    List<String[]> commands =
        Store.commandsIn(store.run("history", "c/", "--prefix", "--summary").out());
    assertThat(commands).hasSize(3);
    assertThat(store.run("history", "", "--prefix", "--summary").out())
        .contains("revert '' --all-keys --at");

    store.previewAndApply(commands.get(2));
    assertThat(store.values("").values()).hasSize(6).containsOnly("bad");
    store.previewAndApply(commands.get(1));
    assertThat(store.values("").values()).hasSize(6).containsOnly("good");
    store.previewAndApply(commands.get(0));
    assertThat(store.values("")).isEmpty();
  }

  @Test
  void offeredCommandsNameTheSameCluster() {
    try (var other = new Store(files)) {
      other.put("c/a", "good");
      other.client().deletePrefix("c/");
      assertThat(store.run("history", "c/", "--prefix", "--summary", "--url", other.url()).out())
          .contains("quorate revert c/ --url " + other.url() + " --at 1.1\n");
    }
  }

  @Test
  void missingBackupIsNamedAsMissing() {
    assertThat(store.run("history", "c/a", "--from", files.resolve("none").toString()).err())
        .contains("none does not exist");
  }

  @Test
  void pipeGetsALineForEachWriteAndTheWayBackGoesToStandardError() {
    store.put("c/a", "1");
    store.put("c/b", "2");
    client.deletePrefix("c/");

    Run history = store.run("history", "c/", "--prefix");

    assertThat(history.out().lines())
        .containsExactly(
            "-\t1.1\tput\tc/a\t1",
            "-\t1.2\tput\tc/b\t2",
            "-\t1.3\tdelete\tc/a",
            "-\t1.4\tdelete\tc/b");
    store.previewAndApply(Store.commandsIn(history.err()).get(0));
    assertThat(store.values("c/")).isEqualTo(Map.of("c/a", "1", "c/b", "2"));
  }

  @Test
  void jsonAndAllWritesHaveALineForEachWrite() {
    store.fill("c/", 10, "v");
    client.deletePrefix("c/");

    assertThat(store.run("history", "c/", "--prefix", "--all-writes").out().lines())
        .hasSize(20)
        .endsWith("-\t1.20\tdelete\tc/9");
    assertThat(store.run("history", "c/", "--prefix", "--json").out().lines().skip(10))
        .hasSize(10)
        .allMatch(line -> line.contains("\"before\":\"1.10\""));
  }

  /** A large value is sent in pieces. */
  @ParameterizedTest
  @ValueSource(ints = {1, 20_000, 200_000})
  void revisionBeforeABatchAlsoPrecedesItsOtherKeys(int valueBytes) {
    store.put("other", "1");
    client.batch(
        List.of(
            Operation.put("a/1", "1"),
            Operation.put("b/1", "v".repeat(valueBytes)),
            Operation.put("c/1", "1"),
            Operation.put("b/2", "1")));

    assertThat(store.run("history", "b/", "--prefix", "--json").out().lines())
        .hasSize(2)
        .allMatch(line -> line.contains("\"before\":\"1.1\""));
    assertThat(store.run("history", "b/", "--prefix", "--summary").out()).endsWith("--at 1.1\n");
  }

  @Test
  void valueThatIsOlderThanTheHistoryIsOfferedOnlyWithABackup() {
    try (var small = new Store(files)) {
      small.put("c/old", "1");
      small.forgetHistory();
      small.put("c/new", "1");
      small.client().deletePrefix("c/");

      assertThat(small.run("history", "c/old").err()).endsWith("--from BACKUP\n");
      assertThat(small.run("history", "c/new").err()).doesNotContain("--from");
      assertThat(small.run("history", "c/o", "--prefix", "--summary").out())
          .endsWith("--from BACKUP\n");
      assertThat(small.run("history", "c/", "--prefix", "--summary").out())
          .contains("some keys need --from with a backup");
    }
  }

  @Test
  void offerSkipsADeleteThatRemovedNothing() {
    store.put("c/a", "good");
    client.delete("c/a");
    client.delete("c/a");
    client.delete("c/never");

    store.previewAndApply(Store.commandsIn(store.run("history", "c/a").err()).get(0));

    assertThat(store.values("c/")).isEqualTo(Map.of("c/a", "good"));
    assertThat(Store.commandsIn(store.run("history", "c/never").err())).isEmpty();
  }

  @Test
  void offerForAValueWithATimeToLiveBringsItBack() {
    client.batch(List.of(Operation.put("c/a", "good").ttl(Duration.ofHours(1))));
    client.delete("c/a");

    String advice = store.run("history", "c/a").err();
    store.previewAndApply(Store.commandsIn(advice).get(0));

    assertThat(advice).contains("unless these are locks or leases");
    assertThat(store.values("c/")).isEqualTo(Map.of("c/a", "good"));
  }

  @Test
  void historyOfOneKeyOffersToBringBackOnlyThatKey() {
    List.of("c/a", "c/ab").forEach(key -> store.put(key, "good"));
    client.deletePrefix("c/");
    store.put("c/ab", "newer");

    store.previewAndApply(Store.commandsIn(store.run("history", "c/a").err()).get(0));

    assertThat(store.values("c/")).isEqualTo(Map.of("c/a", "good", "c/ab", "newer"));
    assertThat(store.run("history", "c/").err()).contains("add --prefix");
  }
}
