package io.quorate.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

final class SavedFileTest {
  private final Path directory;

  SavedFileTest(@TempDir Path directory) {
    this.directory = directory;
  }

  private static String permissions(Path path) throws IOException {
    return PosixFilePermissions.toString(Files.getPosixFilePermissions(path));
  }

  @Test
  void writeCreatesDirectoriesAndReplacesTheFile() throws IOException {
    Path file = directory.resolve("a/b/file");
    SavedFile.write(file, "the old text");
    SavedFile.write(file, "new");
    assertThat(file).hasContent("new");
    assertThat(directory.resolve("a/b").toFile().list()).containsExactly("file");
  }

  @Test
  void failedWriteLeavesNoTemporaryFile() throws IOException {
    Files.createDirectories(directory.resolve("file/child"));
    assertThatThrownBy(() -> SavedFile.write(directory.resolve("file"), "text"))
        .isInstanceOf(IOException.class);
    assertThat(directory.toFile().list()).containsExactly("file");
  }

  @Test
  void linkInPlaceOfTheTemporaryFileIsNotFollowed() throws IOException {
    Path other = Files.writeString(directory.resolve("other"), "kept");
    Files.createSymbolicLink(directory.resolve("file.unfinished"), other);
    SavedFile.write(directory.resolve("file"), "text");
    assertThat(other).hasContent("kept");
    assertThat(directory.resolve("file")).hasContent("text");
  }

  @Test
  void permissionsDoNotDependOnThoseOfTheReplacedFile() throws IOException {
    Path file = directory.resolve("file");
    SavedFile.writeSecret(file, "key");
    SavedFile.writePublic(file, "certificate");
    assertThat(permissions(file)).isEqualTo("rw-r--r--");
    SavedFile.writeSecret(file, "key");
    assertThat(permissions(file)).isEqualTo("rw-------");
  }

  @Test
  void onlyANewDirectoryGetsThePermissions() throws IOException {
    SavedFile.createPublicDirectory(directory.resolve("public"));
    SavedFile.createPrivateDirectory(directory.resolve("public"));
    SavedFile.createPrivateDirectory(directory.resolve("a/private"));
    assertThat(permissions(directory.resolve("public"))).isEqualTo("rwxr-xr-x");
    assertThat(permissions(directory.resolve("a/private"))).isEqualTo("rwx------");
  }

  @Test
  @EnabledOnOs(OS.LINUX)
  void fileSystemWithoutAnFsyncForDirectoriesIsToldFromABrokenOne() {
    // Like some network shares, procfs responds with EINVAL.
    assertThatCode(() -> SavedFile.fsyncParent(Path.of("/proc/version")))
        .doesNotThrowAnyException();
    assertThat(DirectoryEntries.isUnsupported(new IOException("Input/output error"))).isFalse();
  }
}
