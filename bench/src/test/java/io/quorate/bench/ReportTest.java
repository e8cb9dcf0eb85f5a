package io.quorate.bench;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.quorate.bench.results.Result;
import io.quorate.bench.results.Row;
import io.quorate.bench.results.TableText;
import io.quorate.bench.tools.Samples;
import io.quorate.charts.json.Json;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;

final class ReportTest {
  private static final Run RUN =
      SyntheticRun.of(
          List.of(),
          List.of(
              Result.measured(Row.GET, Samples.of(0.9, 0.99, 1.2), "99,000 / 100,000 requests/s"),
              Result.measured(Row.COLD_START, Samples.of(7.5), "one start"),
              Result.measured(Row.RTT_PUT_20, Samples.of(1.1), "22 / 20 ms"),
              Result.skipped(Row.GET_NGINX, "nginx is not installed")));

  @Test
  void markdownTableHasEveryRowWithItsVerdict() {
    assertThat(MarkdownReport.of(RUN).lines())
        .contains(
            "| GET / bare Netty | 0.990 (0.900 to 1.20) | ≥ 0.930 | ≥ 1.00 | met"
                + " | 99,000 / 100,000 requests/s |",
            "| cold start to ready, one node alone | 7.50 s | ≤ 1.50 s | ≤ 0.500 s"
                + " | not met | one start |",
            "| median write at a round trip of 20 ms / the round trip | 1.10 | - | - | reported"
                + " | 22 / 20 ms |",
            "| GET / nginx `return 200` | - | ≥ 1.00 | ≥ 1.15 | skipped"
                + " | nginx is not installed |");
  }

  @Test
  void markdownStatesCommandMachineAndDate() {
    assertThat(MarkdownReport.of(RUN))
        .contains(
            "`./quorate bench --rounds 3`, 2026-11-22T20:00:00Z, commit 0123456789ab",
            "2 cores (a processor), Linux 6.1, a virtual machine 17",
            "wrk 4.1.0.",
            "Medians of 3 rounds, in turns of 5 s");
  }

  @Test
  void reportsShowTheCountsPerOperationAndWhySomeAreMissing() {
    assertThat(MarkdownReport.of(RUN).lines())
        .contains(
            "| alone | Quorate | leader | 12.0 | 3.50 | 2,000 |",
            "| alone | Quorate | client | - | - | 900 |",
            "Skipped: no perf");
    assertThat(SyntheticRun.json().at("/costs/0/system_calls").doubleValue()).isEqualTo(12);
  }

  @Test
  void jsonContainsTheSameResults() {
    JsonNode json = Json.parse(JsonReport.of(RUN).getBytes(StandardCharsets.UTF_8));
    assertThat(json.path("schema").textValue()).isEqualTo(JsonReport.SCHEMA);
    assertThat(json.path("command").textValue()).isEqualTo("./quorate bench --rounds 3");
    JsonNode rows = json.path("rows");
    assertThat(rows).hasSize(4);
    assertThat(rows.get(0).path("row").textValue()).isEqualTo("get");
    assertThat(rows.get(0).path("median").doubleValue()).isEqualTo(0.99);
    assertThat(rows.get(0).path("least").doubleValue()).isEqualTo(0.9);
    assertThat(rows.get(0).path("most").doubleValue()).isEqualTo(1.2);
    assertThat(rows.get(1).path("verdict").textValue()).isEqualTo("not met");
    assertThat(rows.get(3).path("verdict").textValue()).isEqualTo("skipped");
    assertThat(rows.get(3).path("median").isNull()).isTrue();
  }

  @Test
  void progressLineShowsTheWholeResult() {
    assertThat(TableText.line(RUN.results().get(1)))
        .isEqualTo(
            "cold start to ready, one node alone: 7.50 s (-), least ≤ 1.50 s,"
                + " aim ≤ 0.500 s: not met; one start");
    assertThat(TableText.line(RUN.results().get(3)))
        .isEqualTo("GET / nginx return 200: skipped: nginx is not installed");
  }
}
