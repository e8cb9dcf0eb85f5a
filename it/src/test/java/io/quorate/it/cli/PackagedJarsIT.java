package io.quorate.it.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.it.Nodes;
import io.quorate.it.support.process.ProcessNode;
import io.quorate.it.support.util.JarRun;
import io.quorate.it.support.util.Jars;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The packaged jars, run as {@code java -jar}. */
final class PackagedJarsIT {

  /** The variables of the contract, and those that the node adds. */
  private static final List<String> VARIABLES =
      List.of(
          "ROLE",
          "PORT",
          "BIND_ADDRESS",
          "NODE_ID",
          "FOLLOWER_URLS",
          "WRITE_QUORUM",
          "MIN_DELAY_MS",
          "MAX_DELAY_MS",
          "WRITE_TIMEOUT_MS",
          "NODE_URL",
          "ADVERTISE_URL",
          "LINK_TIMEOUT_MS",
          "DATA_DIR",
          "FSYNC",
          "MIN_WRITE_QUORUM",
          "LEASE_MS",
          "SEGMENT_BYTES",
          "SNAPSHOT_BYTES",
          "LINK_CONNECTIONS",
          "BACKLOG_BYTES",
          "MAX_VALUE_BYTES",
          "MAX_WAITING_WRITES",
          "MAX_PENDING_BYTES",
          "MAX_UNCONFIRMED_WRITES",
          "MAX_TOMBSTONES",
          "MAX_CONNECTIONS",
          "MAX_REQUESTS",
          "MAX_ANSWER_BYTES",
          "MAX_WATCHES",
          "WATCH_HEARTBEAT_MS",
          "ALLOWED_ORIGINS",
          "HEADER_TIMEOUT_MS",
          "BODY_TIMEOUT_MS",
          "ANSWER_TIMEOUT_MS",
          "IDLE_TIMEOUT_MS",
          "EVENT_LOOPS",
          "TRANSPORT",
          "STOP_TIMEOUT_MS",
          "EXIT_ON_STDIN_CLOSE",
          "TEST_DOOR");

  @RegisterExtension private final Nodes nodes = new Nodes();

  @Test
  void serverHelpListsEveryVariableWithItsValuesAndDefault() throws Exception {
    JarRun run = JarRun.of(Jars.SERVER, Map.of(), "--help");

    assertThat(run.exitStatus()).isZero();
    assertThat(run.printed()).doesNotContain("WARNING");
    List<String> lines = run.out().lines().toList();
    for (String variable : VARIABLES) {
      int line = indexOfLineOf(lines, variable);
      assertThat(line).as("line of %s in%n%s", variable, run.out()).isNotNegative();
      assertThat(lines.get(line + 1)).contains("takes ", "default ");
    }
  }

  private static int indexOfLineOf(List<String> lines, String variable) {
    for (int line = 0; line < lines.size(); line++) {
      if (lines.get(line).startsWith("  " + variable + " ")) {
        return line;
      }
    }
    return -1;
  }

  @Test
  void loadgenHelpListsItsFlagsWithoutWarnings() throws Exception {
    JarRun run = JarRun.of(Jars.LOADGEN, Map.of(), "--help");

    assertThat(run.exitStatus()).isZero();
    assertThat(run.printed()).doesNotContain("WARNING");
    assertThat(run.out())
        .contains("--leader", "--writes", "--quorums", "--connections", "--keys", "--value-bytes");
  }

  @Test
  void serverUsesTheNativeTransportIfAvailableWithoutWarnings() {
    assertThat(transportOfANodeSetTo("auto")).isEqualTo(nativeTransport());
  }

  @Test
  void serverUsesNioWhenConfigured() {
    assertThat(transportOfANodeSetTo("nio")).isEqualTo("nio");
  }

  private String transportOfANodeSetTo(String transport) {
    ProcessNode node =
        nodes.process("follower", Map.of("ROLE", "follower", "TRANSPORT", transport));
    String actual = node.client().status().path("transport").asText();
    node.terminate();
    assertThat(node.awaitExit()).isZero();
    assertThat(node.printed()).contains("listening on").doesNotContain("WARNING");
    return actual;
  }

  /** Netty has epoll for Linux on these processors. */
  private static String nativeTransport() {
    boolean linux = System.getProperty("os.name").toLowerCase(Locale.ROOT).equals("linux");
    boolean built = List.of("amd64", "aarch64", "riscv64").contains(System.getProperty("os.arch"));
    return linux && built ? "epoll" : "nio";
  }
}
