package io.quorate.loadgen;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import io.quorate.charts.json.Json;
import io.quorate.client.http.NodeUrl;
import io.quorate.client.http.Request;
import io.quorate.command.CommandException;
import io.quorate.loadgen.engine.client.CommandContext;
import io.quorate.loadgen.engine.client.HttpClient;
import io.quorate.loadgen.engine.client.StopSignal;
import io.quorate.loadgen.engine.cluster.DelayRange;
import io.quorate.loadgen.engine.cluster.LocalCluster;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Real nodes in one child process, as a sweep starts them. */
@Tag("slow")
final class SharedProcessTest {
  private static final Duration LIMIT = Duration.ofSeconds(30);
  private static final long HEAP_BYTES = 3 * (512L << 20);

  @AutoClose private final HttpClient client = new HttpClient();

  @TempDir private Path logs = Path.of("");

  @Test
  void nodesShareTheHeapAndTheLogAndExitWhenTheirInputCloses()
      throws CommandException, IOException, InterruptedException {
    try (LocalCluster cluster = start(Map.of())) {
      assertThat(cluster.nodes()).hasSize(1);
      JsonNode leader = status(cluster.leader());
      assertThat(leader.path("followers").findValuesAsText("id"))
          .containsExactly("follower-1", "follower-2");
      long storeLimits = leader.path("store_limit_bytes").asLong();
      for (NodeUrl follower : cluster.followers()) {
        storeLimits += status(follower).path("store_limit_bytes").asLong();
      }
      assertThat(storeLimits).isBetween(HEAP_BYTES / 4, HEAP_BYTES * 3 / 4);

      Process process = cluster.nodes().get(0).process();
      process.getOutputStream().close();

      assertThat(process.waitFor(LIMIT.toSeconds(), TimeUnit.SECONDS)).isTrue();
      assertThat(process.exitValue()).isZero();
    }
    assertThat(logs.resolve("cluster.log"))
        .content()
        .containsPattern("\\[leader] \\w+ leading with epoch 1")
        .containsPattern("\\[follower-1] \\w+ following leader")
        .containsPattern("\\[follower-2] \\w+ following leader");
  }

  @Test
  void nodeThatCannotStartIsNamedWithItsReason() {
    assertThatThrownBy(() -> start(Map.of("EVENT_LOOPS", "0")))
        .isInstanceOf(CommandException.class)
        .hasMessageContaining("follower-2 has failed: EVENT_LOOPS");
  }

  private LocalCluster start(Map<String, String> variables) throws CommandException {
    var config =
        new LocalCluster.Config(
            2, null, DelayRange.DEFAULT, LocalCluster.ANY_PORT, logs, variables, null, List.of());
    var context = new CommandContext(System.out, false, new StopSignal(), List.of());
    return LocalCluster.startNamed(config, NodeCommand.ofSharedProcess(3), client, context);
  }

  private JsonNode status(NodeUrl node) {
    return Json.parse(client.execute(node, Request.get("/v1/status"), LIMIT).body());
  }
}
