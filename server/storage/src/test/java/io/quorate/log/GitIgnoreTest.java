package io.quorate.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.log.directory.DataDirectory;
import io.quorate.log.offline.RestoreTarget;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class GitIgnoreTest {

  @TempDir private Path work = Path.of("");

  @Test
  void newDataDirectoryIgnoresItselfButNotItsParent() throws Exception {
    DataDirectory.open(work.resolve("new/data"), 1, 1).close();

    assertThat(work.resolve("new/data/.gitignore")).hasContent("*");
    assertThat(work.resolve("new/.gitignore")).doesNotExist();
  }

  @Test
  void existingDirectoryIsLeftToItsUser() throws Exception {
    DataDirectory.open(work, 1, 1).close();

    assertThat(work.resolve(".gitignore")).doesNotExist();
  }

  @Test
  void restoreIgnoresItsDirectoryBeforeItWritesData() throws Exception {
    try (RestoreTarget target = RestoreTarget.claim(work.resolve("data"))) {
      assertThat(work.resolve("data/.gitignore")).hasContent("*");
      target.abandon();
    }
    assertThat(work).isEmptyDirectory();
  }

  @Test
  void abandonedRestoreKeepsTheRulesOfTheUser() throws Exception {
    Path rules = Files.writeString(work.resolve(".gitignore"), "*.log");
    try (RestoreTarget target = RestoreTarget.claim(work)) {
      target.abandon();
    }
    assertThat(rules).hasContent("*.log");
  }
}
