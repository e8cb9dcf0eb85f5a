package io.quorate.bench.publish;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.quorate.bench.latency.LatencyPicture;
import io.quorate.bench.latency.LatencyRun;
import io.quorate.bench.overload.OverloadRun;
import io.quorate.bench.results.Row;
import io.quorate.charts.json.Json;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;

/**
 * Compares the performance page, the README and the chart with {@code bench/published/bench.json},
 * and two sections of the page with {@code overload.json} and {@code latency.json}. {@code
 * -Dquorate.figures=rewrite} rewrites them instead.
 */
final class PublishedFiguresTest {
  static final Path PAGE = Path.of("../docs/performance.md");
  static final Path README = Path.of("../README.md");
  static final String LATENCY_BLOCK = "latency";

  private static final Path RUN = Path.of("published/bench.json");
  private static final Path SUPPLEMENT = Path.of("published/supplement.json");
  private static final Path CHART = Path.of("published/ratios.svg");
  private static final Path OVERLOAD_RUN = Path.of("published/overload.json");
  private static final Path OVERLOAD_CHART = Path.of("published/overload.svg");
  private static final Path LATENCY_RUN = Path.of("published/latency.json");
  private static final Path LATENCY_CHART = Path.of("published/latency.svg");
  private static final String LATENCY_IMAGE =
      "![Latency against the offered rate](../bench/published/latency.svg)\n\n";

  @Test
  void pageReadmeAndChartShowThePublishedRun() throws IOException {
    assertThat(RUN).as("the published run; see docs/measuring.md#publish-the-figures").exists();
    JsonNode supplement =
        Files.exists(SUPPLEMENT)
            ? Json.parse(Files.readAllBytes(SUPPLEMENT))
            : Json.MAPPER.missingNode();
    PublishedRun run = new PublishedRun(Json.parse(Files.readAllBytes(RUN)), supplement);
    Map<Path, String> expected = new HashMap<>();
    Map<String, String> blocks = new HashMap<>(Blocks.ofPage(run));
    if (Files.exists(OVERLOAD_RUN)) {
      PublishedOverload overload =
          new PublishedOverload(Json.MAPPER.readValue(OVERLOAD_RUN.toFile(), OverloadRun.class));
      blocks.put(PublishedOverload.BLOCK, overload.block());
      expected.put(OVERLOAD_CHART, overload.chart());
    } else {
      blocks.put(PublishedOverload.BLOCK, "No run has been published.\n");
    }
    if (Files.exists(LATENCY_RUN)) {
      LatencyRun latency = Json.MAPPER.readValue(LATENCY_RUN.toFile(), LatencyRun.class);
      assertThat(latency.suitsPublication()).as("%s is of a full run", LATENCY_RUN).isTrue();
      blocks.put(LATENCY_BLOCK, LATENCY_IMAGE + latency.markdown());
      byte[] chart = LatencyPicture.of(latency.report()).svg();
      expected.put(LATENCY_CHART, new String(chart, StandardCharsets.UTF_8));
    } else {
      blocks.put(LATENCY_BLOCK, "No run has been published.\n");
    }
    expected.put(PAGE, new MarkedText(Files.readString(PAGE)).with(blocks));
    expected.put(README, new MarkedText(Files.readString(README)).with(Blocks.ofReadme(run)));
    expected.put(CHART, RatioChart.of(run));

    for (Map.Entry<Path, String> file : expected.entrySet()) {
      if (System.getProperty("quorate.figures", "").equals("rewrite")) {
        Files.writeString(file.getKey(), file.getValue());
      }
      assertThat(file.getKey())
          .as("-Dquorate.figures=rewrite updates %s", file.getKey())
          .usingCharset(StandardCharsets.UTF_8)
          .hasContent(file.getValue());
    }
  }

  @Test
  void everyRowOfThePublishedRunIsInASection() throws IOException {
    assertThat(Json.parse(Files.readAllBytes(RUN)).path("rows").findValuesAsText("row"))
        .containsExactlyInAnyOrderElementsOf(Section.allRows().stream().map(Row::id).toList());
  }

  @Test
  void proseOfThePageHasNoFigures() throws IOException {
    String prose = new MarkedText(Files.readString(PAGE)).prose().replaceAll("`[^`]*`", "");

    assertThat(prose.lines()).noneMatch(line -> line.chars().anyMatch(Character::isDigit));
  }
}
