package io.quorate.node.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Paths in variables. */
final class EnvironmentTest {
  @ParameterizedTest
  @ValueSource(strings = {"'/var/lib/quorate'", "~/data", "~alice/data"})
  void pathForAShellIsRefused(String path) {
    Environment environment = new Environment(Map.of("DATA_DIR", path));
    assertThatThrownBy(() -> environment.path(Variable.DATA_DIR))
        .hasMessage("DATA_DIR: got \"" + path + "\"; takes " + Environment.EXPANDED_PATH);
  }

  @Test
  void existingDirectoryIsTakenLiterally(@TempDir Path directory) throws Exception {
    Path quoted = directory.resolve("'data'");
    assertThat(Environment.isUnexpanded(quoted)).isTrue();
    assertThat(Environment.isUnexpanded(Files.createDirectory(quoted))).isFalse();
    assertThat(Environment.isUnexpanded(directory.resolve("~alice's data"))).isFalse();
  }
}
