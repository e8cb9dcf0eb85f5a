package io.quorate.admin.undo;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.admin.importer.DumpMarkers;
import io.quorate.admin.undo.Store.Run;
import io.quorate.client.KeyValue;
import io.quorate.client.Operation;
import io.quorate.client.QuorateClient;
import io.quorate.client.Quorum;
import io.quorate.client.Revision;
import io.quorate.command.ExitStatus;
import io.quorate.command.ShellWords;
import io.quorate.core.data.Key;
import io.quorate.core.data.Mutation;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The rules of a revert, on a real node. */
final class RevertTest {
  private static final Duration HOUR = Duration.ofHours(1);

  @TempDir Path files;
  private Store store;
  private QuorateClient client;

  @BeforeEach
  void start() {
    store = new Store(files);
    client = store.client();
  }

  @AfterEach
  void stop() {
    store.close();
  }

  @Test
  void previewChangesNothingAndOffersCommandsThatApplyAndUndo() {
    String same = store.put("c/same", "1");
    store.put("c/changed", "good");
    String good = store.put("c/deleted", "good");
    store.put("c/changed", "bad");
    client.delete("c/deleted");
    store.put("c/new", "bad");
    store.put("other", "kept");
    Map<String, String> broken = store.values("");

    Run preview = store.run("revert", "c/", "--at", good);
    assertThat(preview.out())
        .startsWith("overwrite\tc/changed\tgood\ncreate\tc/deleted\tgood\ndelete\tc/new\n");
    assertThat(store.values("")).isEqualTo(broken);

    Run applied = store.run(preview.offered());
    assertThat(applied.status()).isZero();
    assertThat(store.values(""))
        .isEqualTo(
            Map.of("c/same", "1", "c/changed", "good", "c/deleted", "good", "other", "kept"));
    assertThat(client.get("c/same").orElseThrow().revision()).hasToString(same);
    assertThat(store.run("revert", "c/", "--at", good, "--yes").out()).startsWith("changed 0 keys");

    assertThat(store.run(applied.offered()).status()).isZero();
    assertThat(store.values("")).isEqualTo(broken);
  }

  @Test
  void keysWrittenAfterThePreviewAreConflicts() {
    List.of("c/a", "c/b").forEach(key -> store.put(key, "good"));
    String good = store.put("c/c", "good");
    List.of("c/a", "c/b").forEach(key -> store.put(key, "bad"));
    Run preview = store.run("revert", "c/", "--at", good);

    store.put("c/a", "repaired");
    client.delete("c/c");
    Run applied = store.run(preview.offered());

    assertThat(applied.status()).isEqualTo(ExitStatus.CONDITION_FAILED);
    assertThat(applied.out()).contains("conflict\tc/a\n", "conflict\tc/c\n");
    assertThat(store.values("c/")).isEqualTo(Map.of("c/a", "repaired", "c/b", "good"));
  }

  @Test
  void keyWrittenAfterTheComparisonKeepsItsValue() throws Exception {
    Revision compared = client.put("a", "bad").revision();
    store.put("a", "repaired");
    store.put("b", "repaired");
    List<Change> changes = List.of(change("a", compared, 1), change("b", 1), change("c", 1));

    assertThat(write(changes)).containsExactly("CONFLICT a", "CONFLICT b", "1 written");
    assertThat(store.values("")).containsEntry("a", "repaired").containsEntry("b", "repaired");
  }

  @Test
  void changesAreOneBatchIfTheyFitAndSeveralOtherwise() throws Exception {
    assertThat(write(changes("small/", 1_000, 600))).containsExactly("1000 written");
    assertThat(write(changes("many/", 1_001, 1))).containsExactly("1000 written", "1 written");
    assertThat(write(changes("large/", 3, 1 << 20))).hasSize(3);
    assertThat(store.values("large/")).hasSize(3);
  }

  @Test
  void locksLeasesAndTheirKeysAreNeitherBroughtBackNorRemoved() {
    client.write(Operation.put("c/lock", "gone").ttl(HOUR));
    client.write(Operation.put("c/lease", "").ttl(HOUR));
    client.write(Operation.put("c/attached", "gone").lease("c/lease"));
    String then = store.put("c/plain", "1");
    client.deletePrefix("c/");
    client.write(Operation.put("c/held", "now").ttl(HOUR));
    client.write(Operation.put("c/plain", "now").lease("c/held"));

    Run run = store.run("revert", "c/", "--at", then, "--yes", "--json");

    assertThat(run.out()).contains("\"skipped_leased\":2", "\"skipped_expiring\":3");
    assertThat(store.values("c/")).isEqualTo(Map.of("c/held", "now", "c/plain", "now"));
    assertThat(run.status()).isEqualTo(ExitStatus.NOT_FOUND);
    assertThat(run.out())
        .contains(
            "{\"action\":\"left\",\"key\":\"c/lock\",\"reason\":\"skipped_expiring\"}",
            "{\"action\":\"left\",\"key\":\"c/plain\",\"reason\":\"skipped_leased\"}",
            "\"left\":2");
  }

  @Test
  void lockThatWasRenewedOrTakenSinceIsNoFailure() {
    client.write(Operation.put("c/renewed", "holder").ttl(HOUR));
    String good = store.put("c/plain", "good");
    store.put("c/plain", "bad");
    client.write(Operation.renew("c/renewed", HOUR.multipliedBy(2)));
    client.write(Operation.put("c/taken", "holder").ttl(HOUR));

    Run run = store.run("revert", "c/", "--at", good, "--yes", "--json");

    assertThat(run.status()).isZero();
    assertThat(run.out()).contains("\"left\":0");
    assertThat(store.values("c/"))
        .isEqualTo(Map.of("c/plain", "good", "c/renewed", "holder", "c/taken", "holder"));
  }

  @Test
  void overwrittenExpiringValuesAreReportedAndThenRevertedAndUndoneWithTheirTimes() {
    Duration day = Duration.ofDays(1);
    client.write(Operation.put("c/cart", "good").ttl(day));
    client.write(Operation.put("c/shortened", "good").ttl(day));
    String good = store.put("c/template", "good");
    List.of("c/cart", "c/template", "c/new")
        .forEach(key -> client.write(Operation.put(key, "bad").ttl(HOUR)));
    client.write(Operation.renew("c/shortened", HOUR));
    Map<String, String> broken = store.values("c/");

    Run plain = store.run("revert", "c/", "--at", good, "--yes");
    assertThat(plain.status()).isEqualTo(ExitStatus.NOT_FOUND);
    assertThat(plain.out()).contains("left\tc/cart", "left\tc/shortened", "left\tc/template");
    assertThat(plain.err()).contains("add --expiring");
    assertThat(store.values("c/")).isEqualTo(broken);

    Run applied = store.previewAndApply("revert", "c/", "--at", good, "--expiring");
    assertThat(applied.status()).isZero();
    assertThat(store.values("c/"))
        .isEqualTo(Map.of("c/cart", "good", "c/shortened", "good", "c/template", "good"));
    assertThat(hoursToLive("c/")).containsExactly(24L, 24L, 0L);

    store.forgetHistory();
    assertThat(store.run(applied.offered()).status()).isZero();
    assertThat(store.values("c/")).isEqualTo(broken);
    assertThat(hoursToLive("c/")).containsExactly(1L, 1L, 1L, 1L);
  }

  @Test
  void leaseWithKeysOutsideThePrefixIsNeverEnded() {
    String good = store.put("c/plain", "good");
    client.write(Operation.put("c/lease", "").ttl(HOUR));
    client.write(Operation.put("elsewhere", "attached").lease("c/lease"));

    Run run = store.run("revert", "c/", "--at", good, "--expiring", "--yes");

    assertThat(run.status()).isEqualTo(ExitStatus.NOT_FOUND);
    assertThat(run.out()).contains("left\tc/lease");
    assertThat(store.values("")).containsKeys("c/lease", "elsewhere");
  }

  @Test
  void revertsAreUndoneAndRedoneAfterTheHistoryHasMovedOn() {
    String first = store.put("c/a", "first");
    String second = store.put("c/a", "second");
    List.of("c/a", "c/new").forEach(key -> store.put(key, "today"));
    Map<String, String> today = store.values("c/");
    Run toSecond = store.run("revert", "c/", "--at", second, "--yes");
    Run toFirst = store.run("revert", "c/", "--at", first, "--yes");
    store.forgetHistory();

    assertThat(store.run(toFirst.offered()).status()).isZero();
    Run undone = store.run(toSecond.offered());
    assertThat(undone.status()).isZero();
    assertThat(store.values("c/")).isEqualTo(today);

    store.forgetHistory();
    assertThat(store.run(undone.offered()).status()).isZero();
    assertThat(store.values("c/")).isEqualTo(Map.of("c/a", "second"));
  }

  @Test
  void undoFileOfRelease15IsAppliedButNotToAnotherPrefix() throws Exception {
    Path file = files.resolve("undo.jsonl");
    Files.writeString(file, "{\"key\":\"c/a\",\"replaced\":\"b2xk\"}\n{\"keys\":1}\n");

    assertThat(store.run("revert", "d/", "--undo", file.toString(), "--yes").status())
        .isEqualTo(ExitStatus.BAD_USAGE);
    assertThat(store.run("revert", "c/", "--undo", file.toString(), "--yes").status()).isZero();
    assertThat(store.values("")).isEqualTo(Map.of("c/a", "old"));
    assertThat(hoursToLive("c/")).containsExactly(0L);
  }

  @Test
  void adviceForUnknownKeysKeepsTheNewerValues() {
    List.of("c/old", "c/recent").forEach(key -> store.put(key, "saved"));
    String backup = backUp();
    store.forgetHistory();
    String good = store.put("c/recent", "good");
    client.deletePrefix("c/");

    Run partly = store.run("revert", "c/", "--at", good, "--from", backup, "--yes");
    assertThat(partly.status()).isEqualTo(ExitStatus.NOT_FOUND);
    assertThat(partly.err()).contains("revert KEY --exact --from BACKUP");

    assertThat(store.previewAndApply("revert", "c/old", "--exact", "--from", backup).status())
        .isZero();
    assertThat(store.values("c/")).isEqualTo(Map.of("c/old", "saved", "c/recent", "good"));
  }

  @Test
  void expiringValuesReturnOnRequestUnlessTheyHaveExpiredOrAreLeases() {
    client.write(Operation.put("c/session", "s").ttl(HOUR));
    client.write(Operation.put("c/graceful", "").ttl(HOUR).grace(HOUR));
    client.write(Operation.put("c/lease", "").ttl(HOUR));
    client.write(Operation.put("c/attached", "").lease("c/lease"));
    KeyValue session = client.get("c/session").orElseThrow();
    Revision then =
        client.write(Operation.put("c/brief", "b").ttl(Duration.ofMillis(1))).revision();
    Awaitility.await().until(() -> client.get("c/brief").isEmpty());
    client.deletePrefix("c/");

    Run run = store.run("revert", "c/", "--at", then.toString(), "--expiring", "--yes");

    assertThat(run.status()).as("the leases are left").isEqualTo(ExitStatus.NOT_FOUND);
    assertThat(run.out()).contains("skipped 1 key whose value has expired");
    assertThat(store.values("c/")).isEqualTo(Map.of("c/session", "s"));
    assertThat(client.get("c/session").orElseThrow().expiresAt().orElseThrow())
        .isBetween(
            session.expiresAt().orElseThrow().minusSeconds(1),
            session.expiresAt().orElseThrow().plus(HOUR));
    assertThat(store.run(run.offered()).status()).isZero();
    assertThat(store.values("c/")).isEmpty();
  }

  @Test
  void canBeLimitedToOneKeyOrToMissingKeys() {
    List.of("c/a", "c/ab", "c/b").forEach(key -> store.put(key, "good"));
    String good = store.put("c/c", "good");
    client.deletePrefix("c/");
    List.of("c/b", "c/new").forEach(key -> store.put(key, "newer"));

    store.run("revert", "c/a", "--exact", "--at", good, "--yes");
    assertThat(store.values("c/")).containsOnlyKeys("c/a", "c/b", "c/new");

    store.run("revert", "c/", "--only-missing", "--at", good, "--yes");
    assertThat(store.values("c/")).hasSize(5).containsEntry("c/b", "newer");
  }

  @Test
  void unknownIsNeverTakenForAbsent() {
    List.of("c/overwritten", "c/deleted", "c/untouched").forEach(key -> store.put(key, "old"));
    store.forgetHistory();
    String good = store.put("c/recent", "good");
    List.of("c/overwritten", "c/recent").forEach(key -> store.put(key, "bad"));
    client.delete("c/deleted");

    Run run = store.run("revert", "c/", "--at", good, "--yes");

    assertThat(run.status()).isEqualTo(ExitStatus.NOT_FOUND);
    assertThat(run.out()).startsWith("unknown\tc/deleted\nunknown\tc/overwritten\noverwrite\t");
    assertThat(store.values("c/"))
        .isEqualTo(Map.of("c/overwritten", "bad", "c/recent", "good", "c/untouched", "old"));
    assertThat(store.run("history", "c/untouched").err()).contains("earlier writes are unknown");
    assertThat(store.run("revert", "c/", "--at", "1.1").err()).contains("before the earliest");
    assertThat(store.run("revert", "c/", "--at", "10m").err()).contains("give a revision");
  }

  @Test
  void backupFileIsContinuedWithTheNodesWrites() {
    store.put("c/old", "saved");
    store.forgetHistory();
    String backup = backUp();
    String good = store.put("c/new", "after the backup");
    client.deletePrefix("c/");

    assertThat(store.run("history", "c/old", "--from", backup).out().lines())
        .containsExactly("-\t1.1\tput\tc/old\tsaved", "-\t1.44\tdelete\tc/old");
    assertThat(store.run("export", "c/", "--from", backup, "--at", good).out().lines())
        .hasSize(4)
        .startsWith(DumpMarkers.BEGIN)
        .endsWith(DumpMarkers.END);
    assertThat(store.run("revert", "c/", "--from", backup, "--at", good, "--yes").status())
        .isZero();
    assertThat(store.values("c/")).isEqualTo(Map.of("c/old", "saved", "c/new", "after the backup"));
  }

  @Test
  void olderBackupFileHasOnlyItsOwnMomentAndIsUndoneThroughAFile() {
    store.put("c/a", "saved");
    String backup = backUp();
    String missed = store.put("c/a", "in the gap");
    store.forgetHistory();

    assertThat(store.run("revert", "c/", "--from", backup, "--at", missed).err())
        .contains("in a gap");
    assertThat(store.run("history", "c/a", "--from", backup).err()).contains("gap: ");
    Run applied = store.run(store.run("revert", "c/", "--from", backup).offered());
    assertThat(store.values("c/")).isEqualTo(Map.of("c/a", "saved"));

    assertThat(applied.offered()).contains("--undo");
    assertThat(store.run(applied.offered()).status()).isZero();
    assertThat(store.values("c/")).isEqualTo(Map.of("c/a", "in the gap"));
  }

  @Test
  void largeRevertIsUndoneThroughAFileThatSparesOtherWrites() throws Exception {
    String good = store.put("c/untouched", "old");
    for (int batch = 0; batch < 2; batch++) {
      String folder = "c/" + batch + "/";
      client.batch(IntStream.range(0, 600).mapToObj(i -> Operation.put(folder + i, "v")).toList());
    }
    Map<String, String> expected = store.values("c/");

    Run applied = store.run("revert", "c/", "--at", good, "--yes");
    assertThat(applied.err()).as("named before the first write").contains("--undo");
    assertThat(store.values("c/")).containsOnlyKeys("c/untouched");

    store.put("c/0/0", "v"); // as if the revert had stopped before this key
    for (String key : List.of("c/untouched", "c/1/7")) {
      store.put(key, "newer");
      expected.put(key, "newer");
    }
    Run undone = store.run(applied.offered());
    assertThat(undone.status()).isEqualTo(ExitStatus.CONDITION_FAILED);
    assertThat(undone.out().lines().filter(line -> line.startsWith("conflict")))
        .containsExactly("conflict\tc/1/7");
    assertThat(store.values("c/")).isEqualTo(expected);

    Path file = Path.of(applied.offered()[3]);
    Files.write(file, Files.readAllLines(file).subList(0, 5));
    assertThat(store.run(applied.offered()).err()).contains("a whole file");
  }

  @Test
  void undoCommandWorksAfterItsFileHasGoneWhileTheNodesHaveTheWrites() throws Exception {
    store.put("c/changed", "good");
    String good = store.put("c/deleted", "good");
    store.put("c/changed", "today");
    client.delete("c/deleted");
    store.put("c/new", "today");
    Map<String, String> today = store.values("c/");
    String[] undo = store.run("revert", "c/", "--at", good, "--yes").offered();
    Files.delete(Path.of(undo[3]));

    Run undone = store.run(undo);
    assertThat(undone.status()).isZero();
    assertThat(store.values("c/")).isEqualTo(today);

    Files.delete(Path.of(undone.offered()[3]));
    store.forgetHistory();
    assertThat(store.run(undone.offered()).status()).isEqualTo(ExitStatus.FAILED);
    assertThat(store.values("c/")).isEqualTo(today);
  }

  @Test
  void undoOfKeysWithATimeToLiveNeedsItsFile() {
    String empty = store.put("other", "1");
    client.write(Operation.put("c/a", "v").ttl(HOUR));

    assertThat(store.run("revert", "c/", "--at", empty, "--expiring", "--yes").offered())
        .contains("--undo")
        .doesNotContain("--at");
  }

  @Test
  void homeDirectoryTakesTheFileIfTheTemporaryOneCannot() {
    String then = store.put("c/a", "then");
    store.put("c/a", "today");
    var variables = Map.of("TMPDIR", files.resolve("none").toString(), "HOME", files.toString());

    Run applied = store.run(variables, "revert", "c/", "--at", then, "--yes");
    assertThat(applied.status()).isZero();
    assertThat(Path.of(applied.offered()[3])).hasParent(files);

    store.forgetHistory();
    assertThat(store.run(variables, applied.offered()).status()).isZero();
    assertThat(store.values("c/")).isEqualTo(Map.of("c/a", "today"));
  }

  @Test
  void prefixThatMatchedNothingIsNamedAsSuch() {
    String good = store.put("config/a", "1");

    assertThat(store.run("revert", "confg/", "--at", good, "--yes").err()).contains("spelling");
    assertThat(store.run("revert", "config/", "--at", good, "--yes").err())
        .doesNotContain("spelling");
  }

  @Test
  void nothingIsChangedIfTheWayBackCannotBeSaved() throws Exception {
    String then = store.put("c/a", "1");
    client.delete("c/a");
    Files.delete(files);
    assertThat(store.run("revert", "c/", "--at", then, "--yes").err())
        .contains("nothing was changed", "TMPDIR");
    assertThat(store.values("c/")).isEmpty();
  }

  @Test
  void backupOfAnotherClusterIsRefused() {
    store.put("c/a", "1");
    String backup = backUp();
    try (var other = new Store(files)) {
      other.put("c/b", "2");
      Run run = other.run("revert", "c/", "--from", backup, "--yes");
      assertThat(run.err()).contains("another cluster");
      assertThat(other.values("c/")).containsOnlyKeys("c/b");
    }
  }

  @Test
  void keysAndValuesStayText() {
    String good = store.put("c/\u001b[2J\u009b", "\u202e\n");
    client.deletePrefix("c/");
    String printed =
        store.run("revert", "c/\u001b", "--at", good).out()
            + store.run("revert", "c/", "--at", good, "--json").out()
            + store.run("history", "c/", "--prefix").out()
            + store.run("history", "c/", "--prefix", "--json").out();
    assertThat(printed).contains("c/\\x1b[2J", "$'\\x63\\x2f\\x1b'").matches("[ -~\t\n]+");
    assertThat(ShellWords.command("quorate", "revert", "-it's", List.of("--from", "a b")))
        .isEqualTo("quorate revert --from 'a b' -- '-it'\\''s'");
  }

  /** For each key in their order, rounded; 0 for a permanent value. */
  private List<Long> hoursToLive(String prefix) {
    Instant now = Instant.now();
    List<Long> hours = new ArrayList<>();
    for (KeyValue entry : client.list(prefix)) {
      hours.add(Duration.between(now, entry.expiresAt().orElse(now)).plusMinutes(30).toHours());
    }
    return hours;
  }

  private String backUp() {
    String file = files.resolve("backup").toString();
    assertThat(store.run("backup", file).status()).isZero();
    return file;
  }

  private static List<Change> changes(String prefix, int count, int bytes) {
    return IntStream.range(0, count).mapToObj(i -> change(prefix + i, bytes)).toList();
  }

  private static Change change(String key, int bytes) {
    return new Change(Key.of(key), put(key, bytes), null);
  }

  private static Change change(String key, Revision current, int bytes) {
    return new Change(Key.of(key), put(key, bytes), current);
  }

  private static Mutation put(String key, int bytes) {
    byte[] value = new byte[bytes];
    Arrays.fill(value, (byte) 'v');
    return new Mutation(Key.of(key), value, 1, 1);
  }

  private List<String> write(List<Change> changes) throws Exception {
    List<String> events = new ArrayList<>();
    var listener =
        new ChangeWriter.Listener() {
          @Override
          public void onWritten(List<Change> batch, Revision last) {
            events.add(batch.size() + " written");
          }

          @Override
          public void onOmitted(Change change, Outcome reason) {
            events.add(reason + " " + change.key());
          }
        };
    new ChangeWriter(client, Quorum.DEFAULT, listener).write(changes);
    return events;
  }
}
