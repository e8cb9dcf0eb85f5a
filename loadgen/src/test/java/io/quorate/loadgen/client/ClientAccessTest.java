package io.quorate.loadgen.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ClientAccessTest {

  @Test
  void tokenIsReadFromAFileAsWindowsEditorsSaveIt(@TempDir Path directory) throws Exception {
    Path file = Files.writeString(directory.resolve("token"), "\ufeffsecret\r\n");

    ClientAccess access = ClientAccess.read(Map.of("--token-file", file.toString()), Map.of());

    assertThat(access.headers()).isEqualTo("authorization: Bearer secret\r\n");
  }
}
