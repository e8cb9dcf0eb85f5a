package io.quorate.bench.queues;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.util.List;
import org.junit.jupiter.api.Test;

final class QueueReportTest {
  private final QueueReport report =
      new QueueReport(
          List.of(
              Cells.burst("590 600 610", "300"),
              Cells.write("400 queue_timeout queue_timeout", "400 400")),
          List.of("narrow: the nodes of this build held an election"));

  @Test
  void tableShowsTheLimitBothBuildsAndWhatIsMissing() {
    assertThat(report.markdown().lines())
        .contains(
            "## Round trips of 200 ms",
            "| idle | 50 puts of 40 kB | Java | 200 | 600 ± 25 | 300, once | 2.00 | above limit |",
            "| bulk, default | put of 100 B | Java | 200 | 2 of 3 failed: queue_timeout | 400 ± 0.0 | - | fails |",
            "Incomplete: narrow: the nodes of this build held an election",
            "Cells: 2; fails: 1; slower: 0; above limit: 1; unclear: 0; both fail: 0; met: 0")
        .doesNotContain("## Near links");
  }

  @Test
  void jsonHasEveryCall() throws Exception {
    JsonNode json = new ObjectMapper().readTree(report.json());

    assertThat(json.at("/cells/0/earliest_millis").asDouble()).isEqualTo(200);
    assertThat(json.at("/cells/0/own/millis")).hasSize(3);
    assertThat(json.at("/cells/1/own/failures")).hasSize(2);
    assertThat(json.at("/cells/1/verdict").asText()).isEqualTo("fails");
    assertThat(json.path("problems")).hasSize(1);
  }
}
