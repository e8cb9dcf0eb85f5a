package io.quorate.loadgen.engine.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.client.http.NodeUrl;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class NodeStatusTest {
  private static final String LEADER =
      """
      {"id":"a:1","role":"leader","incarnation":"i1","epoch":1,"leader":null,"transport":"epoll",
       "min_delay_ms":0.1,"max_delay_ms":1,"last_version":3,"min_write_quorum":2,
       "min_write_quorum_mode":"fixed","new":[[1],null],
       "completions":[{"w":2,"writes":9,"followers":[{"count":9,"id":"b:2"}]}],
       "followers":[{"id":"b:2","url":"http://b:2","state":"probing","acknowledged_version":0,
         "injected_delay_error_us":{"count":12,"p50":3.5,"p99":70,"max":81},
         "round_trip":{"count":5,"p50_us":90,"p90_us":95.5,"p99_us":99,"max_us":120}}]}
      """;

  @Test
  void parserReadsTheStatusOfALeader() {
    NodeStatus status = Objects.requireNonNull(read(LEADER));
    assertThat(status.smallestQuorum()).isEqualTo(2);
    assertThat(status.isLeader()).isTrue();
    assertThat(status.minDelayMs()).isEqualTo(0.1);
    assertThat(status.maxDelayMs()).isEqualTo(1.0);
    assertThat(status.streamsTo(List.of(new NodeUrl("b", 2, false)))).isFalse();
    assertThat(status.streamsTo(List.of(new NodeUrl("c", 2, false)))).isTrue();
    assertThat(status.followers())
        .containsExactly(
            new NodeStatus.Follower(
                "b:2",
                new NodeUrl("b", 2),
                "",
                "probing",
                0,
                new NodeStatus.DelayError(12, 3.5, 70, 81),
                new NodeStatus.RoundTrip(5, 90, 95.5, 99, 120),
                null,
                ""));
    assertThat(status.completions(2)).containsExactly(Map.entry("b:2", 9L));
    assertThat(status.completions(1)).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "[]", "{", "{}", "{\"a\":[1,2", "null"})
  void parserRejectsAnInvalidStatus(String body) {
    assertThat(read(body)).isNull();
  }

  @ParameterizedTest
  @CsvSource({
    "incarnation, x",
    "last_version, x",
    "followers\":[{\"id, x\":[{\"id",
    "http://b:2, nowhere",
    "0.1, \"0.1\"",
    "120}}]}, 120}}]} {}"
  })
  void parserRejectsAStatusWithOneFault(String valid, String invalid) {
    assertThat(read(LEADER.replace(valid, invalid))).isNull();
  }

  static @Nullable NodeStatus read(String body) {
    byte[] bytes = body.getBytes(StandardCharsets.UTF_8);
    return NodeStatus.of(new NodeUrl("a", 1), new Response(Response.OK, null, bytes, 0, 0, null));
  }
}
