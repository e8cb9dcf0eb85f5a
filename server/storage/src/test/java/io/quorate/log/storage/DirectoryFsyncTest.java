package io.quorate.log.storage;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Uses a zip file system, which cannot open a directory, just as Windows cannot. */
final class DirectoryFsyncTest {

  @TempDir Path temporary;

  @Test
  void unopenableDirectoryIsIgnoredOnlyWhereNoneCanBeOpened() throws Exception {
    try (FileSystem zip =
        FileSystems.newFileSystem(temporary.resolve("a.zip"), Map.of("create", "true"))) {
      Path directory = Files.createDirectory(zip.getPath("/data"));
      assertThatCode(() -> DirectoryFsync.fsync(directory, false)).doesNotThrowAnyException();
      assertThatThrownBy(() -> DirectoryFsync.fsync(directory, true))
          .isInstanceOf(IOException.class);
    }
  }

  @Test
  @EnabledOnOs(OS.LINUX)
  void fileSystemWithoutAnFsyncForDirectoriesIsAFailure() {
    // Like some network shares, procfs responds with EINVAL.
    assertThatThrownBy(() -> DirectoryFsync.fsync(Path.of("/proc")))
        .isInstanceOf(IOException.class);
  }

  @Test
  void missingDirectoryFailsOnEverySystem() {
    Path missing = temporary.resolve("missing");
    assertThatThrownBy(() -> DirectoryFsync.fsync(missing, false)).isInstanceOf(IOException.class);
    assertThatThrownBy(() -> DirectoryFsync.fsync(missing, true)).isInstanceOf(IOException.class);
  }
}
