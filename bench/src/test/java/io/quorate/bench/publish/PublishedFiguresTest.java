package io.quorate.bench.publish;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.charts.json.Json;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;

/**
 * Compares the performance page, the README and the chart with {@code bench/published/bench.json}.
 * {@code -Dquorate.figures=rewrite} rewrites them instead.
 */
final class PublishedFiguresTest {
  static final Path PAGE = Path.of("../docs/performance.md");
  static final Path README = Path.of("../README.md");

  private static final Path RUN = Path.of("published/bench.json");
  private static final Path CHART = Path.of("published/ratios.svg");

  @Test
  void pageReadmeAndChartShowThePublishedRun() throws IOException {
    assertThat(RUN).as("the published run; see docs/measuring.md#publish-the-figures").exists();
    PublishedRun run = new PublishedRun(Json.parse(Files.readAllBytes(RUN)));
    Map<Path, String> expected =
        Map.of(
            PAGE, new MarkedText(Files.readString(PAGE)).with(Blocks.ofPage(run)),
            README, new MarkedText(Files.readString(README)).with(Blocks.ofReadme(run)),
            CHART, RatioChart.of(run));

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
  void proseOfThePageHasNoFigures() throws IOException {
    String prose = new MarkedText(Files.readString(PAGE)).prose().replaceAll("`[^`]*`", "");

    assertThat(prose.lines()).noneMatch(line -> line.chars().anyMatch(Character::isDigit));
  }
}
