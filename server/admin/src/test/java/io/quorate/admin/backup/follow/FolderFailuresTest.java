package io.quorate.admin.backup.follow;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import io.quorate.admin.backup.folder.BaseFile;
import io.quorate.admin.backup.folder.Catalog;
import io.quorate.admin.backup.folder.FileNames;
import io.quorate.command.CommandException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Whatever happens to its folder, the backup repairs it or exits with the cause. */
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "the tests replace files that are open")
final class FolderFailuresTest {

  @TempDir Path root;
  private Path path;
  private ScriptedNode node;

  @BeforeEach
  void start() throws IOException {
    path = root.resolve("backups");
    node = new ScriptedNode();
    node.put("first");
  }

  @AfterEach
  void stop() {
    node.close();
  }

  /** A link that changes has the same effect as a mount. */
  @Test
  void folderThatTakesThePlaceOfTheLockedOneStaysAsItIs() throws Exception {
    Path share = Files.createDirectory(root.resolve("share"));
    Files.createFile(share.resolve(FileNames.LOCK));
    Files.createFile(share.resolve(FileNames.UNFINISHED_BASE));
    var real = new RecordedFolder(Files.createDirectory(root.resolve("real")));
    real.beginRun(1_000);
    real.base(1_100);
    real.failOver();
    real.close();
    Map<Path, byte[]> files = real.files();
    for (Path file : files.keySet()) {
      Files.copy(file, share.resolve(file.getFileName()));
    }
    Files.createSymbolicLink(path, Files.createDirectory(root.resolve("local")));

    try (var backup = new RunningBackup(path, node.url())) {
      backup.awaitRestorable("first");
      Path link = Files.createSymbolicLink(root.resolve("link"), share);
      Files.move(link, path, StandardCopyOption.ATOMIC_MOVE);
      assertThat(backup.awaitExit()).contains("no longer the folder that the backup has locked");
    }

    assertThat(FileNames.list(share)).hasSameSizeAs(files.keySet());
    assertThat(share.resolve(FileNames.UNFINISHED_BASE)).exists();
    files.forEach(
        (file, bytes) -> assertThat(share.resolve(file.getFileName())).hasBinaryContent(bytes));
  }

  @Test
  void deletedLockEndsTheBackupEvenWhileTheClusterIsDown() throws Exception {
    node.fail("/v1/status", 503, ScriptedNode.PROBLEM, Integer.MAX_VALUE);
    try (var backup = new RunningBackup(path, node.url())) {
      backup.awaitPrinted("waiting for the cluster");
      Files.delete(path.resolve(FileNames.LOCK));
      assertThat(backup.awaitExit()).contains("no longer the folder");
    }
  }

  @Test
  void replacedNewestFileEndsTheBackup() throws Exception {
    try (var backup = new RunningBackup(path, node.url())) {
      backup.awaitRestorable("first");
      Path newest = path.resolve(FileNames.writes(Catalog.read(path).lastNumber()));
      Files.move(Files.copy(newest, root.resolve("copy")), newest, StandardCopyOption.ATOMIC_MOVE);
      assertThat(backup.awaitExit()).contains(newest + ": another program has changed");
    }
  }

  @Test
  void folderThatCannotBeCreatedEndsTheStart() throws Exception {
    Files.createSymbolicLink(path, root.resolve("not-mounted"));
    try (var backup = new RunningBackup(path, node.url())) {
      assertThat(backup.awaitExit()).contains(path + " is not a directory");
    }
  }

  @Test
  void truncatedBaseFailsTheProbeUntilItIsReplaced() throws Exception {
    Path base = recordOneBase().path();
    Files.write(base, Arrays.copyOf(Files.readAllBytes(base), 100));
    assertThat(RunningBackup.probe(path)).anyMatch(line -> line.contains("100 bytes instead of"));

    try (var backup = new RunningBackup(path, node.url())) {
      backup.awaitRestorable("first");
      assertThat(backup.printed()).contains(base + " is damaged");
    }
    assertThat(base).as("a copy may still complete it").hasSize(100);
  }

  @Test
  void baseThatIsTruncatedWhileTheBackupRunsIsReplaced() throws Exception {
    try (var backup = new RunningBackup(path, node.url())) {
      backup.awaitRestorable("first");
      Files.write(Catalog.read(path).bases().get(0).path(), new byte[0]);
      backup.awaitRestorable("first");
    }
  }

  @Test
  void baseWithDamageThatOnlyAFullReadFindsIsReplaced() throws Exception {
    Path base = recordOneBase().path();
    byte[] bytes = Files.readAllBytes(base);
    bytes[bytes.length - 30] ^= 1;
    Files.write(base, bytes);
    assertThat(RunningBackup.probe(path)).isEmpty();

    try (var backup = new RunningBackup(path, node.url())) {
      backup.awaitRestorable("first");
    }
  }

  @Test
  void unreadableFileIsNotTakenForAMissingOne() throws Exception {
    Path base = recordOneBase().path();
    Files.setPosixFilePermissions(base, Set.of());
    assumeFalse(Files.isReadable(base), "root can read every file");

    assertThat(RunningBackup.probe(path)).contains("no permission for " + base);
    try (var backup = new RunningBackup(path, node.url())) {
      assertThat(backup.awaitExit()).startsWith("no permission for " + base);
    }
  }

  private BaseFile recordOneBase() throws CommandException {
    try (var backup = new RunningBackup(path, node.url())) {
      backup.awaitRestorable("first");
    }
    List<BaseFile> bases = Catalog.read(path).bases();
    assertThat(bases).hasSize(1);
    return bases.get(0);
  }
}
