package io.quorate.it.durability;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.quorate.it.Nodes;
import io.quorate.it.support.process.DiskDirectory;
import io.quorate.it.support.process.ProcessNode;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A node reports what it may lose, in its startup log and in its status. */
final class DurabilityIT {

  @RegisterExtension private final Nodes nodes = new Nodes();

  @Test
  void nodeWithoutADiskReportsThatItPersistsNothing() {
    ProcessNode node = nodes.process("follower", Map.of("ROLE", "follower"));
    JsonNode durability = node.client().status().path("durability");
    assertThat(durability.path("data_dir").asBoolean(true)).as("%s", durability).isFalse();
    assertThat(durability.path("fsync").asText()).isEqualTo("none");
    assertThat(durability.path("may_lose").asText()).isNotBlank();
    assertThat(node.printed().lines().filter(line -> line.contains("in memory"))).hasSize(1);
  }

  @ParameterizedTest
  @ValueSource(strings = {"always", "interval:50ms", "never"})
  void nodeWithADiskReportsWhatAPowerFailureMayLose(String fsync) {
    Map<String, String> variables = new HashMap<>(Map.of("ROLE", "follower"));
    variables.put("FSYNC", fsync);
    DiskDirectory disk = new DiskDirectory(nodes.directory().resolve("follower.disk"));
    ProcessNode node = nodes.unstarted("follower", variables, disk);
    node.start();
    JsonNode durability = node.client().status().path("durability");
    assertThat(durability.path("data_dir").asBoolean()).as("%s", durability).isTrue();
    assertThat(durability.path("fsync").asText()).isEqualTo(fsync);
    String mayLose = durability.path("may_lose").asText();
    assertThat(mayLose).isNotBlank();
    assertThat(node.printed()).contains("FSYNC=" + fsync, mayLose);
    node.terminate();
    assertThat(node.awaitExit()).isZero();
  }
}
