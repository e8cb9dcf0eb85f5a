package io.quorate.checker.compose;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.checker.external.SettingsFile;
import io.quorate.checker.external.TargetFile;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class TargetTextTest {
  @Test
  void adoptsNeitherCommandsNorAddresses(@TempDir Path directory) throws Exception {
    Path file = directory.resolve(TargetDraft.TARGET);
    Files.write(file, TargetFile.NAMES.stream().map(name -> name + " = x").toList());
    TargetText text = new TargetText();
    text.adopt(new SettingsFile(file));
    assertThat(TargetFile.NAMES.stream().filter(text::isAdopted).toList())
        .containsExactly(
            "write",
            "write.success",
            "read",
            "read.value",
            "follower.read",
            "follower.read.value",
            "quorum.request",
            "header",
            "startup",
            "settle");
  }
}
