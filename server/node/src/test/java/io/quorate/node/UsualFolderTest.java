package io.quorate.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.core.data.Revision;
import io.quorate.core.identity.ClusterIdentity;
import io.quorate.log.directory.DataDirectory;
import io.quorate.log.storage.OwnerOnly;
import io.quorate.node.config.Environment;
import io.quorate.node.config.NodeConfig;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which folders a node without DATA_DIR starts on. Each name stands for a working directory. */
final class UsualFolderTest {

  private static final ClusterIdentity CLUSTER = new ClusterIdentity(1, 0, null, 0);
  private static final ClusterIdentity OTHER_CLUSTER = new ClusterIdentity(2, 0, null, 0);
  private static final String LISTED =
      "NODE_URL=http://127.0.0.1:8080 CLUSTER_URLS=http://127.0.0.1:8080,";

  @TempDir private Path root = Path.of("");
  private final Map<String, String> shell = new HashMap<>();
  private String user = "";
  private long incarnations;

  @BeforeEach
  void createHome() throws IOException {
    root = root.toRealPath();
    user = Files.getOwner(root).getName();
    shell.put("HOME", Files.createDirectory(root.resolve("home")).toString());
  }

  @Test
  void memberIsRefusedElsewhereAtEveryStart() throws Exception {
    join("usual", "");

    assertRefused("other", "", "usual");
    assertRefused("other", "", "usual");
    assertThat(root.resolve("other")).doesNotExist();
    start("usual", "");
  }

  @ParameterizedTest
  @CsvSource({
    "DATA_DIR=/named, ''",
    "NODE_URL=http://localhost:8080, ''",
    "BIND_ADDRESS=0.0.0.0, ''",
    "BIND_ADDRESS=0.0.0.0 NODE_URL=http://node-1:8080, BIND_ADDRESS=0.0.0.0",
    "ROLE=leader FOLLOWER_URLS=http://127.0.0.1:8081, ROLE=follower",
    "NODE_URL=http://127.0.0.1:8080, PORT=9090 NODE_URL=http://127.0.0.1:8080",
    "'" + LISTED + "http://127.0.0.1:1', '" + LISTED + "http://127.0.0.1:2,http://localhost:1'"
  })
  void memberIsRecognizedWithOtherVariables(String usual, String later) throws Exception {
    join("usual", usual);

    assertRefused("other", later, "usual");
  }

  @ParameterizedTest
  @CsvSource({
    "ROLE=leader, ROLE=leader",
    "ROLE=leader, ROLE=follower",
    "ROLE=follower, ROLE=leader",
    "ROLE=follower, PORT=8081",
    "ROLE=follower, DATA_DIR=/named",
    "BIND_ADDRESS=127.0.0.2, BIND_ADDRESS=127.0.0.3",
    "'" + LISTED + "http://127.0.0.1:1', '" + LISTED + "http://127.0.0.1:2'"
  })
  void unrelatedNodesTakeTurns(String one, String other) throws Exception {
    join("one", one);
    start("other", other);
    store("other", OTHER_CLUSTER);

    assertThat(starts("one", one)).isTrue();
    assertThat(starts("other", other)).isTrue();
  }

  @Test
  void folderThatNeverJoinedIsNoCopy() throws Exception {
    start("first", "");
    join("second", "");

    assertRefused("first", "", "second");
  }

  @Test
  void folderOfASingleNodeIsNoCopyAlthoughAMemberWasThere() throws Exception {
    join("reused", "");
    delete("reused");
    join("reused", "ROLE=leader");

    assertThat(starts("other", "")).isTrue();
  }

  @Test
  void dataWithoutANoteIsNotedAtItsNextStart() throws Exception {
    store("usual", CLUSTER);
    store("copy", CLUSTER);
    start("usual", "");

    assertRefused("copy", "", "usual");
  }

  @Test
  void restoredFolderBeginsANewCluster() throws Exception {
    join("old", "");
    store(
        "restored",
        ClusterIdentity.restoredFrom(new ClusterIdentity.Backup(1, new Revision(1, 1))));

    assertThat(starts("restored", "")).isTrue();
  }

  @Test
  void damagedFolderStillCounts() throws Exception {
    join("usual", "");
    Files.writeString(root.resolve("usual/cluster"), "damaged");

    assertRefused("other", "", "usual");
    start("usual", "");
  }

  @Test
  void linkLeadsToTheSameFolder() throws Exception {
    join("usual", "");
    Files.createSymbolicLink(root.resolve("link"), root.resolve("usual"));
    start("link", "");
    Files.delete(root.resolve("link"));

    assertRefused("other", "", "usual");
  }

  @Test
  void notesInTheHomeCountBesideAStateDirectory() throws Exception {
    join("usual", "");
    shell.put("XDG_STATE_HOME", root.resolve("state").toString());
    assertRefused("other", "", "usual");

    delete("home");
    start("usual", "");
    assertThat(root.resolve("state/quorate")).isNotEmptyDirectory();
    assertThat(root.resolve("home")).doesNotExist();
  }

  @Test
  void startWithoutTheStateDirectoryIsRefusedToo() throws Exception {
    shell.put("XDG_STATE_HOME", root.resolve("state").toString());
    join("usual", "");
    shell.remove("XDG_STATE_HOME");

    assertRefused("other", "", "usual");
  }

  @Test
  void userWhoCannotWriteToTheHomeIsProtectedToo() throws Exception {
    Files.createFile(root.resolve("home/.local"));
    join("usual", "");

    assertRefused("other", "", "usual");
  }

  @Test
  void sharedDirectoryOfAnotherUserIsNeitherReadNorWritten() throws Exception {
    delete("home");
    join("usual", "");
    Path planted = Files.move(root.resolve("quorate-" + user), root.resolve("quorate-victim"));
    user = "victim";

    assertThat(starts("other", "")).isTrue();
    assertThat(planted.toFile().list()).hasSize(1);
  }

  @Test
  void damagedNoteStopsNoNode() throws Exception {
    Path notes = Files.createDirectories(root.resolve("home/.local/state/quorate"));
    Files.writeString(notes.resolve("8080-a.properties"), "folder=\\u12");

    assertThat(starts("usual", "")).isTrue();
  }

  @Test
  void onlyTheLatestCopyStarts() throws Exception {
    long seed = new Random().nextLong();
    assertThat(deviations(seed, /* losesNotes= */ false)).as("seed %d", seed).isEmpty();
  }

  @Test
  void modelDetectsLostNotes() throws Exception {
    assertThat(deviations(1, /* losesNotes= */ true)).isNotEmpty();
  }

  /**
   * Starts a member with and without DATA_DIR, and deletes and moves its latest folder. The default
   * must start on that folder, in an empty one if that folder is gone, and nowhere else.
   */
  private List<String> deviations(long seed, boolean losesNotes) throws Exception {
    Random random = new Random(seed);
    List<String> deviations = new ArrayList<>();
    String latest = "folder-0";
    for (int step = 0; step < 40; step++) {
      String folder = "folder-" + random.nextInt(4);
      boolean isEmpty = Files.notExists(root.resolve(folder));
      boolean isLatestGone = Files.notExists(root.resolve(latest));
      int action = random.nextInt(6);
      if (action == 0) {
        delete(latest);
        continue;
      }
      if (action == 1 && isEmpty && !isLatestGone) {
        Files.move(root.resolve(latest), root.resolve(folder));
        latest = folder;
      }
      boolean isNamed = action == 2;
      boolean expected = isNamed || folder.equals(latest) || (isEmpty && isLatestGone);
      String variables = isNamed ? "DATA_DIR=/named" : "";
      boolean started = starts(folder, variables);
      if (started != expected) {
        deviations.add("step " + step + " in " + folder + " after " + latest);
      }
      if (started) {
        join(folder, variables);
        latest = folder;
      }
      if (losesNotes) {
        delete("home/.local");
      }
    }
    return deviations;
  }

  @Test
  void copyThatIsPutBackAfterARefillIsRefused() throws Exception {
    join("usual", "");
    Files.move(root.resolve("usual"), root.resolve("aside"));
    join("usual", "");
    delete("usual");
    Files.move(root.resolve("aside"), root.resolve("usual"));

    assertThatThrownBy(() -> start("usual", ""))
        .hasMessageContainingAll("outdated copy", "move the copy away");
    delete("usual");
    assertThat(starts("usual", "")).isTrue();
  }

  @Test
  void movedFolderStartsAndBecomesTheUsualOne() throws Exception {
    join("old", "");
    Files.move(root.resolve("old"), root.resolve("new"));
    start("new", "");

    assertRefused("old", "", "new");
  }

  private void assertRefused(String folder, String variables, String usual) {
    assertThatThrownBy(() -> start(folder, variables))
        .isInstanceOf(CannotStartException.class)
        .hasMessageContainingAll(root.resolve(usual) + ";", "set DATA_DIR")
        .hasMessageNotContaining("\n");
  }

  private boolean starts(String folder, String variables) throws Exception {
    try {
      start(folder, variables);
      return true;
    } catch (CannotStartException refused) {
      return false;
    }
  }

  private void join(String folder, String variables) throws Exception {
    UsualFolder usual = start(folder, variables);
    store(folder, CLUSTER);
    usual.remember();
  }

  /**
   * @param variables separated by spaces
   */
  private UsualFolder start(String folder, String variables) throws Exception {
    Map<String, String> environment = new HashMap<>();
    for (String variable : variables.split(" ", -1)) {
      String[] parts = variable.split("=", 2);
      environment.put(parts[0], parts[parts.length - 1]);
    }
    UsualFolder usual =
        new UsualFolder(
            NodeConfig.read(new Environment(environment)),
            root.resolve(folder),
            new FolderNotes(shell, root, user));
    usual.check();
    OwnerOnly.createDirectory(root.resolve(folder));
    usual.remember();
    return usual;
  }

  private void store(String folder, ClusterIdentity cluster) throws Exception {
    try (DataDirectory directory = DataDirectory.open(root.resolve(folder), 1, ++incarnations)) {
      directory.storeCluster(cluster);
    }
  }

  private void delete(String folder) throws IOException {
    if (Files.exists(root.resolve(folder))) {
      try (Stream<Path> files = Files.walk(root.resolve(folder))) {
        for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
          Files.delete(file);
        }
      }
    }
  }
}
