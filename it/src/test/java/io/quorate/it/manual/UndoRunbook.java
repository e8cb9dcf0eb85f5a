package io.quorate.it.manual;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.it.support.client.NodeClient;
import io.quorate.it.support.client.WriteResult;
import io.quorate.it.support.util.Eventually;
import io.quorate.it.support.util.Unchecked;
import java.nio.file.Files;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** Follows docs/operate/undo.md on a cluster in which nothing else writes meanwhile. */
public final class UndoRunbook {
  public static final String PAGE = "docs/operate/undo.md";

  private static final Pattern UNDO_FILE = Pattern.compile("\\S+quorate-undo-\\d+\\.jsonl\\S*");
  private static final String EXPORTED =
      """
      {"key":"config/limits","value":"100"}
      {"key":"config/name","value":"shop"}
      """;

  private final NodeClient leader;
  private final Terminal terminal;

  /** The cluster must have no keys under {@code config/}. */
  public UndoRunbook(Workstation workstation, NodeClient leader) {
    this.leader = leader;
    terminal = workstation.open();
    terminal.type("export QUORATE_URL=" + leader.url());
  }

  /** Leaves the continuous backup running, and a restored data directory in {@code restored}. */
  public void follow() {
    writeKeys();
    revertTheDelete();
    readContinuousBackup();
    run("quorate restore");
    terminal.type("quorate backup --data-dir restored restored.snapshot");
    assertThat(terminal.type("quorate export config/ --from restored.snapshot")).contains(EXPORTED);
  }

  /** The page's revisions are those of a new cluster, in which the last good write is 1.3. */
  private void writeKeys() {
    leader.put("config/limits", "50", "w=all");
    leader.put("config/name", "shop", "w=all");
    WriteResult good = leader.put("config/limits", "100", "w=all");
    assertThat(good.status()).isEqualTo(200);
    for (int shown = 3; shown <= 7; shown++) {
      terminal.replacing("1." + shown, good.epoch() + "." + (good.version() - 3 + shown));
    }
  }

  private void revertTheDelete() {
    run("quorate delete");
    assertShows("quorate history config/ --prefix --summary");
    String preview = run("quorate revert config/ --at 1.3");
    assertThat(leader.value("config/limits", "")).as("after the preview").isEmpty();
    assertThat(preview).endsWith(terminal.adapted(ShellBlock.of(PAGE, "--yes").code()));

    assertShows("--yes");
    assertThat(terminal.type("quorate export config/")).contains(EXPORTED);
  }

  private void readContinuousBackup() {
    run("--follow");
    Eventually.asserted(() -> terminal.type("quorate verify backups/ --quick"));
    assertThat(run("--max-age")).contains(EXPORTED);
  }

  /** Copies the folder of the running backup with rsync, and with rclone. */
  void copyFolder() {
    ShellBlock copy = ShellBlock.of(PAGE, "rsync");
    terminal.run(copy);
    terminal.runFailingEachStep(
        copy, List.of("quorate", "rsync"), failed -> assertCopied("backups-copy"));

    terminal.type("mkdir unmounted && mkdir unmounted/backups && cd unmounted");
    terminal.type("ln -s ../backups-copy backups-copy");
    assertThat(terminal.attempt(copy).status()).as("the copy of an empty folder").isNotZero();
    terminal.type("cd ..");
    assertCopied("backups-copy");

    terminal.type(rcloneCommand() + " backups/ rclone-copy/");
    assertCopied("rclone-copy");
  }

  private static String rcloneCommand() {
    String page = Unchecked.get(() -> Files.readString(ShellBlock.ROOT.resolve(PAGE)));
    return Pattern.compile("(?<=`)rclone sync [^`]*")
        .matcher(page)
        .results()
        .map(MatchResult::group)
        .findFirst()
        .orElseThrow();
  }

  private void assertCopied(String folder) {
    assertThat(terminal.type("quorate export config/ --from " + folder)).contains(EXPORTED);
    assertThat(terminal.type("find " + folder + " -type f -perm -004")).as("public").isEmpty();
  }

  private String run(String text) {
    return terminal.run(ShellBlock.of(PAGE, text));
  }

  private void assertShows(String text) {
    String printed = UNDO_FILE.matcher(run(text)).replaceAll("/tmp/quorate-undo-4711.jsonl");
    assertThat(printed).endsWith(terminal.adapted(ShellBlock.of(PAGE, text).output()));
  }
}
