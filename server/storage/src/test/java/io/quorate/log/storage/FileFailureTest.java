package io.quorate.log.storage;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class FileFailureTest {

  @Test
  void missingFileIsToldFromAReadableOne(@TempDir Path directory) throws IOException {
    Path file = directory.resolve("file");
    assertThat(FileFailure.whyUnreadable(file)).isEqualTo(file + " does not exist");
    assertThat(FileFailure.whyUnreadable(Files.createFile(file))).isNull();
  }

  @Test
  void onlyAFullDiskOrQuotaIsALackOfSpace() {
    assertThat(FileFailure.isNoSpace(new IOException("No space left on device"))).isTrue();
    assertThat(FileFailure.isNoSpace(new FileSystemException("f", null, "Disk quota exceeded")))
        .isTrue();
    assertThat(FileFailure.isNoSpace(new IOException("Input/output error"))).isFalse();
    assertThat(FileFailure.isNoSpace(new AccessDeniedException("/quota/file"))).isFalse();
  }
}
