package io.quorate.cli;

import io.quorate.cli.job.Watchdog;
import io.quorate.command.CommandRunner;
import io.quorate.command.ExitStatus;
import io.quorate.command.LoopbackPort;
import io.quorate.command.Terminal;
import io.quorate.node.EmbeddedNode;
import java.io.ByteArrayInputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;

/**
 * Runs typical commands on a node in this JVM, so that {@code lib/train-commands} learns which
 * classes belong in their class cache. Exits with 0 only if all commands succeed.
 */
public final class Training {
  private static final byte[] INPUT =
      "{\"key\":\"b\",\"value\":\"2\"}".getBytes(StandardCharsets.UTF_8);

  private static final List<String> COMMANDS =
      List.of(
          "put a 1",
          "import",
          "get a --json",
          "list --values",
          "delete b",
          "status",
          "lock job true");

  private Training() {}

  public static void main(String[] arguments) {
    try {
      train();
    } catch (InterruptedException | RuntimeException | Error failure) {
      failure.printStackTrace(System.err);
    } finally {
      // Reached only after a failure. The node's thread would keep the user's command waiting.
      System.exit(ExitStatus.FAILED);
    }
  }

  /** Exits the JVM, unless it throws. */
  private static void train() throws InterruptedException {
    String port = Integer.toString(LoopbackPort.next());
    String url = "http://" + LoopbackPort.HOST + ":" + port;
    EmbeddedNode.start(Map.of("ROLE", "leader", "DATA_DIR", "none", "PORT", port));
    for (String command : COMMANDS) {
      var terminal =
          new Terminal(
              new ByteArrayInputStream(INPUT),
              OutputStream.nullOutputStream(),
              System.err,
              Map.of("QUORATE_URL", url));
      int status = CommandRunner.run("help", terminal, command.split(" ", -1));
      if (status != 0) {
        System.exit(status);
      }
    }
    Watchdog.rehearse();
    Main.main(new String[] {"get", "a", "--url", url});
  }
}
