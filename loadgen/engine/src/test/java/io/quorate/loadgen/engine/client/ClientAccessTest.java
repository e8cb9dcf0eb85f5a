package io.quorate.loadgen.engine.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.command.credentials.CommandCredentials;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ClientAccessTest {

  @Test
  void tokenIsReadFromAFileAsWindowsEditorsSaveIt(@TempDir Path directory) throws Exception {
    Path file = Files.writeString(directory.resolve("token"), "\ufeffsecret\r\n");

    ClientAccess access =
        new ClientAccess(CommandCredentials.read(null, null, null, file, Map.of()));

    assertThat(access.headers()).isEqualTo("authorization: Bearer secret\r\n");
  }
}
