package io.quorate.it.client;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.it.support.cluster.Cluster;
import io.quorate.it.support.cluster.NodeHandle;
import io.quorate.it.support.util.Command;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.Writer;

/** Kills leaders while a program counts in stages. */
final class LeaderKills {
  private LeaderKills() {}

  /**
   * Returns the program's last line.
   *
   * @param count starts a stage for each line of its input, and prints {@code counting} within it
   */
  static String during(ProcessBuilder count, Cluster cluster, int kills) throws IOException {
    Process counting = Command.start(count);
    try (BufferedReader printed = counting.inputReader(UTF_8)) {
      try (Writer stages = counting.outputWriter(UTF_8)) {
        for (int kill = 0; kill < kills; kill++) {
          NodeHandle leader = cluster.awaitSettled().leader();
          stages.append('\n').flush();
          assertThat(printed.readLine()).isEqualTo("counting");
          leader.kill();
          cluster.awaitLeader();
          leader.start();
        }
      }
      return String.valueOf(printed.readLine());
    } finally {
      counting.descendants().forEach(ProcessHandle::destroyForcibly);
      counting.destroyForcibly();
    }
  }
}
