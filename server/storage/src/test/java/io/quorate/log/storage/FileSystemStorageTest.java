package io.quorate.log.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.log.directory.DataDirectory;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** A data directory on a real file system, which other programs use too. */
final class FileSystemStorageTest {
  @TempDir private Path parent = Path.of("");

  @Test
  void onlyFilesThatSomethingElseDeletesAreMissed() throws Exception {
    try (FileSystemStorage storage = FileSystemStorage.createDirectory(parent)) {
      for (String file : List.of("deleted", "renamed", "a" + Storage.UNFINISHED)) {
        storage.create(file).close();
      }
      storage.delete("deleted");
      storage.rename("renamed", "kept");
      Files.delete(parent.resolve("a" + Storage.UNFINISHED));
      assertThat(storage.missingFile(Set.of())).isNull();

      Files.delete(parent.resolve("kept"));
      assertThat(storage.missingFile(Set.of())).isEqualTo("kept");
      assertThat(storage.missingFile(Set.of("kept"))).isNull();
    }
  }

  @Test
  @DisabledOnOs(OS.WINDOWS)
  void fileThatIsReplacedWhileItIsWrittenIsMissed() throws Exception {
    try (FileSystemStorage storage = FileSystemStorage.createDirectory(parent);
        StorageFile segment = storage.create("segment")) {
      segment.fsync();
      Path copy = Files.copy(parent.resolve("segment"), parent.resolve("copy"));
      Files.move(copy, parent.resolve("segment"), StandardCopyOption.REPLACE_EXISTING);
      assertThat(storage.missingFile(Set.of())).isEqualTo("segment");
    }
  }

  private static StorageFile createOfFourSteps(Storage storage, String name) throws IOException {
    StorageFile file = storage.create(name);
    file.write(ByteBuffer.allocate(1), 4L * FileSystemStorage.SHRINK_BYTES - 1);
    return file;
  }

  @Test
  @DisabledOnOs(OS.WINDOWS)
  void deletedFileShrinksWithoutItsNameUnlessThatIsUrgent() throws Exception {
    try (FileSystemStorage storage = FileSystemStorage.createDirectory(parent);
        StorageFile gradual = createOfFourSteps(storage, "gradual");
        StorageFile urgent = createOfFourSteps(storage, "urgent")) {
      storage.deleteGradually("gradual", () -> Files.exists(parent.resolve("gradual")));
      storage.deleteGradually("urgent", () -> true);
      storage.deleteGradually("absent", () -> false);

      assertThat(gradual.sizeBytes()).isEqualTo(FileSystemStorage.SHRINK_BYTES);
      assertThat(urgent.sizeBytes()).isEqualTo(4L * FileSystemStorage.SHRINK_BYTES);
      assertThat(storage.list()).isEmpty();
      assertThat(storage.missingFile(Set.of())).isNull();
    }
  }

  @Test
  @DisabledOnOs(OS.WINDOWS)
  void deletedFileKeepsItsContentUnderAnotherName() throws Exception {
    try (FileSystemStorage storage = FileSystemStorage.createDirectory(parent)) {
      createOfFourSteps(storage, "kept").close();
      Path kept = parent.resolve("kept");
      Files.createLink(parent.resolve("hard"), kept);
      storage.deleteGradually("hard", () -> false);
      Files.createSymbolicLink(parent.resolve("symbolic"), kept);
      storage.deleteGradually("symbolic", () -> false);

      assertThat(storage.list()).containsExactly("kept");
      assertThat(kept).hasSize(4L * FileSystemStorage.SHRINK_BYTES);
    }
  }

  @Test
  void entriesOfFileSystemsAndDesktopsAreIgnoredAndOthersAreNamed() throws Exception {
    for (String entry : List.of(".DS_Store", "._1.log", ".snapshot", "lost+found", "Thumbs.db")) {
      Files.createFile(parent.resolve(entry));
    }
    Path notes = Files.createFile(parent.resolve("notes.txt"));
    assertThatThrownBy(() -> DataDirectory.open(parent, 1, 1))
        .hasMessageContaining("it has \"notes.txt\"");

    Files.delete(notes);
    try (DataDirectory directory = DataDirectory.open(parent, 1, 1)) {
      assertThat(directory.incarnation()).isEqualTo(1);
    }
  }

  @Test
  @DisabledOnOs(OS.WINDOWS)
  void onlyTheOwnerCanReadTheData() throws Exception {
    Path directory = parent.resolve("new").resolve("data");
    try (FileSystemStorage storage = FileSystemStorage.createDirectory(directory)) {
      storage.create("file").close();
    }
    assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(directory)))
        .isEqualTo("rwx------");
    assertThat(
            PosixFilePermissions.toString(Files.getPosixFilePermissions(directory.resolve("file"))))
        .isEqualTo("rw-------");
  }

  @Test
  void subdirectoryIsDeletedUnlessItHasOtherFiles() throws Exception {
    Files.createFile(Files.createDirectory(parent.resolve("own")).resolve("data"));
    Files.createFile(Files.createDirectory(parent.resolve("shared")).resolve("data"));
    Path notes = Files.createFile(parent.resolve("shared").resolve("notes"));
    try (FileSystemStorage storage = FileSystemStorage.of(parent)) {
      storage.deleteSubdirectory("own", "data"::equals);
      storage.deleteSubdirectory("shared", "data"::equals);
      assertThat(storage.list()).containsExactly("shared");
    }
    assertThat(notes).exists();
    assertThat(notes.resolveSibling("data")).doesNotExist();
  }

  @Test
  void exceededQuotaIsRecognisedInAnyLanguageButNotInAFileName() {
    assertThat(NoSpaceDetector.matches("1.log: Se ha excedido la cuota de disco")).isTrue();
    assertThat(NoSpaceDetector.matches("Квота диска је премашена")).isTrue();
    assertThat(NoSpaceDetector.matches("/quota/1.log: Input/output error")).isFalse();
  }

  @Test
  void lackOfDescriptorsIsToldFromADiskFailure() {
    assertThat(NoSpaceDetector.lacksDescriptors(new IOException("1.log: Too many open files")))
        .isTrue();
    assertThat(NoSpaceDetector.lacksDescriptors(new IOException("1.log: Input/output error")))
        .isFalse();
  }
}
