package io.quorate.loadgen.play;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.quorate.charts.json.Json;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.Base64;
import java.util.Map;
import java.util.OptionalInt;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.Test;

/** A session is one file that needs nothing else. */
final class SessionLogTest {

  private long nanos;
  private final SessionLog log = new SessionLog(() -> nanos);

  @Test
  void fileContainsTheEventsAndReferencesNoOtherFile() throws IOException {
    log.add("play", "{\"text\":\"</script><b>\"}");
    String html = log.html(Map.of());
    assertThat(html).contains(log.recording(Map.of()), "showPlayer").doesNotContain("=\"page/");
    assertThat(html.split("</script>", -1)).as("scripts").hasSize(4);
    assertThat(firstEvents()).isEqualTo("[[0,\"play\",{\"text\":\"</script><b>\"}]]");
  }

  @Test
  void downloadEndsWithTheLatestEventsAndLeavesNoTraceInLaterOnes() throws IOException {
    log.add("play", "{}");
    nanos = Duration.ofSeconds(1).toNanos();
    JsonNode first = Json.parse(log.recording(Map.of("events", "1")).getBytes(UTF_8));
    assertThat(first.path("endMs").asLong()).isEqualTo(1_000);
    assertThat(eventsOf(first.at("/parts/0"))).isEqualTo("[[0,\"play\",{}],[1000,\"events\",1]]");
    assertThat(firstEvents()).isEqualTo("[[0,\"play\",{}]]");
  }

  @Test
  void threeHoursAreKeptAndOlderPartsAreDropped() throws IOException {
    recordUntil(Duration.ofHours(3));
    assertThat(firstEvents()).startsWith("[[0,");

    recordUntil(Duration.ofHours(4));
    assertThat(firstPart().path("fromMs").asLong()).isEqualTo(Duration.ofHours(1).toMillis());
  }

  @Test
  void partsOfAnAttemptOutlastTheReplay() {
    log.attempts().select(OptionalInt.of(3));
    recordUntil(Duration.ofMinutes(10));
    log.attempts().recordAction();
    recordUntil(Duration.ofHours(4));
    JsonNode older = Json.parse(log.recording(Map.of()).getBytes(UTF_8)).path("olderParts");
    assertThat(older.findValuesAsText("fromMs")).containsExactly("540000", "600000");
  }

  @Test
  void figuresKeepEveryWriteWithItsOwnQuorum() throws IOException {
    String writes = "{\"w\":0}" + ",{\"w\":3}".repeat(40);
    log.add("figures", "{\"config\":{\"write_quorum\":3},\"writes\":[" + writes + "]}");
    assertThat(firstEvents()).contains("\"w\":0");
  }

  @Test
  void figuresKeepOnlyTheirLastWritesAndWhatThePageShows() throws IOException {
    String writes =
        IntStream.rangeClosed(1, 40)
            .mapToObj(number -> "{\"token\":\"1." + number + "\",\"ack_us\":[123456,null]}")
            .collect(Collectors.joining(","));
    String status = "{\"followers\":[{\"lag\":1,\"sent_bytes\":2},{\"sent_bytes\":3}]}";
    log.add("figures", "{\"status\":" + status + ",\"writes\":[" + writes + "]}");
    assertThat(firstEvents())
        .contains("[{\"lag\":1},{}]", "[{\"token\":\"1.29\",\"ack_us\":[123000,null]},", "1.40")
        .doesNotContain("1.28");
  }

  @Test
  void replayReadsNoOmittedField() {
    ReplayModules.sources()
        .forEach(
            (name, source) ->
                assertThat(source).as(name).doesNotContain(SessionLog.OMITTED_FIELDS));
  }

  private void recordUntil(Duration end) {
    for (; nanos <= end.toNanos(); nanos += Duration.ofSeconds(10).toNanos()) {
      log.add("play", "{}");
    }
  }

  private JsonNode firstPart() {
    return Json.parse(log.recording(Map.of()).getBytes(UTF_8)).path("parts").path(0);
  }

  private String firstEvents() throws IOException {
    return eventsOf(firstPart());
  }

  private static String eventsOf(JsonNode part) throws IOException {
    byte[] packed = Base64.getDecoder().decode(part.path("gzip").asText());
    try (InputStream events = new GZIPInputStream(new ByteArrayInputStream(packed))) {
      return new String(events.readAllBytes(), UTF_8);
    }
  }
}
