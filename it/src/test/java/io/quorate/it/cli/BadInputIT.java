package io.quorate.it.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.command.LoopbackPort;
import io.quorate.it.support.util.JarRun;
import io.quorate.it.support.util.Jars;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A node and the load generator reject bad input with one line and an exit status. */
final class BadInputIT {

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "ROLE | boss | leader or follower",
        "PORT | 70000 | 0 to 65535",
        "FOLLOWER_URLS | ftp://127.0.0.1 | http or https URLs",
        "WRITE_QUORUM | 3 | majority or all",
        "MIN_DELAY_MS | -1 | milliseconds",
        "MAX_DELAY_MS | 0.05 | MIN_DELAY_MS",
        "WRITE_TIMEOUT_MS | soon | 1 to 3600000",
        "TEST_DOOR | perhaps | true or false"
      })
  void invalidVariableIsReportedInOneLineWithItsValueAndTheValidOnes(
      String variable, String got, String valid) throws Exception {
    Map<String, String> variables = new HashMap<>();
    variables.put("ROLE", "leader");
    variables.put("PORT", "0");
    variables.put("DATA_DIR", "none");
    variables.put("FOLLOWER_URLS", "http://127.0.0.1:1,http://127.0.0.1:2");
    variables.put("MIN_DELAY_MS", "0.1");
    variables.put("MAX_DELAY_MS", "1");
    variables.put(variable, got);

    JarRun run = JarRun.of(Jars.SERVER, variables);

    assertOneLine(run, 2);
    assertThat(run.err()).startsWith(variable + ":").contains(got, valid);
  }

  @Test
  void leaderListedAsItsOwnFollowerExitsWithStatus2() throws Exception {
    String itself = "http://127.0.0.1:" + LoopbackPort.next();

    JarRun run =
        JarRun.of(
            Jars.SERVER,
            Map.of(
                "ROLE",
                "leader",
                "DATA_DIR",
                "none",
                "PORT",
                itself.substring(itself.lastIndexOf(':') + 1),
                "FOLLOWER_URLS",
                itself));

    assertOneLine(run, 2);
    assertThat(run.err()).startsWith("FOLLOWER_URLS:").contains(itself, "this node's own");
  }

  @Test
  void dataDirectoryThatIsAFileExitsWithStatus1(@TempDir Path directory) throws Exception {
    Path file = Files.createFile(directory.resolve("file"));

    JarRun run = JarRun.of(Jars.SERVER, Map.of("PORT", "0", "DATA_DIR", file.toString()));

    assertOneLine(run, 1);
    assertThat(run.err())
        .startsWith("DATA_DIR: " + file + " cannot be used: ")
        .contains("takes a directory")
        .doesNotContain("Exception");
  }

  @Test
  void portInUseExitsWithStatus1() throws Exception {
    try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      String port = Integer.toString(taken.getLocalPort());

      JarRun run = JarRun.of(Jars.SERVER, Map.of("DATA_DIR", "none", "PORT", port));

      assertOneLine(run, 1);
      assertThat(run.err())
          .contains("127.0.0.1:" + port)
          .containsIgnoringCase("in use")
          .startsWith("BIND_ADDRESS and PORT: ");
    }
  }

  @Test
  void unknownArgumentExitsWithStatus2() throws Exception {
    JarRun run = JarRun.of(Jars.SERVER, Map.of(), "--port=80");

    assertOneLine(run, 2);
    assertThat(run.err()).contains("--port=80");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "--writes | 0",
        "--quorums | 4-9",
        "--leader | ftp://127.0.0.1",
        "--max-delay-ms | -1"
      })
  void invalidSweepFlagIsReportedInOneLineWithItsValue(String flag, String got) throws Exception {
    JarRun run = JarRun.of(Jars.LOADGEN, Map.of(), flag, got);

    assertOneLine(run, 2);
    assertThat(run.err()).contains(flag, got, "takes");
  }

  private static void assertOneLine(JarRun run, int exitStatus) {
    assertThat(run.exitStatus()).as(run.printed()).isEqualTo(exitStatus);
    assertThat(run.out()).isEmpty();
    assertThat(run.err().lines()).as(run.err()).hasSize(1);
  }
}
