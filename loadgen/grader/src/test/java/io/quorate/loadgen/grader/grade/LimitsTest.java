package io.quorate.loadgen.grader.grade;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.quorate.charts.json.Json;
import io.quorate.loadgen.engine.client.StopSignal;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.yaml.snakeyaml.Yaml;

final class LimitsTest {
  private final Path scratch;

  LimitsTest(@TempDir Path scratch) {
    this.scratch = scratch;
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          {}                                                                   | 2048 | 4096
          {mem_limit: 64g, pids_limit: 100000, memswap_limit: -1}              | 2048 | 4096
          {mem_limit: '-1', pids_limit: -1}                                    | 2048 | 4096
          {mem_limit: 0, pids_limit: 0}                                        | 2048 | 4096
          {mem_limit: '99999999999999999999999', mem_reservation: 8g}          | 2048 | 4096
          {deploy: {resources: {limits: {memory: 8G, pids: 9999}}}}            | 2048 | 4096
          {deploy: {resources: {reservations: {memory: 8G}}}}                  | 2048 | 4096
          {mem_limit: '268435456', pids_limit: 50}                             |  256 |   50
          {mem_limit: 8g, deploy: {resources: {limits: {memory: 0.5GiB, pids: 60}}}} | 512 | 60
          """)
  void serviceCanOnlyLowerItsLimits(String service, long mebibytes, long processes)
      throws IOException {
    ObjectNode project = project("services: {a: " + service + "}");
    new IsolatedFile(scratch, scratch.resolve("mounts")).rewrite(project, new StopSignal());

    assertThat(project.at("/services/a/mem_limit").asLong()).isEqualTo(mebibytes << 20);
    assertThat(project.at("/services/a/memswap_limit").asLong()).isEqualTo(mebibytes << 20);
    assertThat(project.at("/services/a/pids_limit").asLong()).isEqualTo(processes);
    assertThat(project.toString()).doesNotContain("\"memory\"", "\"pids\"", "mem_reservation");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "services: {a: {scale: 1000}}",
        "services: {a: {}, b: {deploy: {replicas: 32}}}",
        "services: {a: {scale: -1000}, b: {scale: 1000}}"
      })
  void manyContainersNeedTrust(String yaml) {
    assertThatThrownBy(() -> new Privileges(scratch).check(project(yaml)))
        .hasMessageContainingAll("more than 32 containers", "--trust");
  }

  private static ObjectNode project(String yaml) {
    Object document = new Yaml().load(yaml);
    return Json.MAPPER.valueToTree(document);
  }
}
