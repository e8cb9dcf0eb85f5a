package io.quorate.checker.grade;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class StoreLogTest {
  @Test
  void searchForRoutesDoesNotDisplaceTheError(@TempDir Path directory) throws Exception {
    String prefix = "leader-1  | 2026-01-01T00:00:00Z ";
    String text =
        (prefix + "KeyError: 'key'\n").repeat(2)
            + (prefix + "\"PUT /set HTTP/1.1\" 404 Not Found\n").repeat(900);
    StoreLog log = StoreLog.read(Files.writeString(directory.resolve("log"), text));
    assertThat(log.errors()).containsExactly("KeyError: 'key'");
    assertThat(log.end()).contains("KeyError").doesNotContain("PUT");
  }
}
