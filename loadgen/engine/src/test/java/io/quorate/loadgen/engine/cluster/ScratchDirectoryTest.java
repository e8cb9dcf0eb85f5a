package io.quorate.loadgen.engine.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ScratchDirectoryTest {
  @Test
  void closingDeletesOnlyItsOwnDirectory(@TempDir Path parent) throws Exception {
    Path other = Files.createFile(parent.resolve("other"));
    try (ScratchDirectory scratch = ScratchDirectory.in(parent, "--out", "scratch-")) {
      assertThat(scratch.path()).hasParent(parent.toAbsolutePath());
      Files.createFile(scratch.path().resolve("file"));
    }
    try (var left = Files.list(parent)) {
      assertThat(left).containsExactly(other);
    }
  }
}
