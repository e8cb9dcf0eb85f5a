package io.quorate.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What the status of a leader with two followers reports about its quorums, over HTTP. */
final class CompletionsInStatusTest {

  private static final Pattern COMPLETED =
      Pattern.compile("\"id\":\"(one:1|two:2)\",\"count\":(\\d+)");
  private static final Pattern ROUND_TRIP =
      Pattern.compile(
          "\"round_trip\":\\{\"count\":(\\d+),\"p50_us\":([\\d.]+),\"p90_us\":([\\d.]+),"
              + "\"p99_us\":([\\d.]+),\"max_us\":([\\d.]+)}");

  @AutoClose private final LocalNodes nodes = new LocalNodes().set("EVENT_LOOPS", "3");
  private NodeRuntime leader;

  @BeforeEach
  void start() throws Exception {
    NodeRuntime one = nodes.start("ROLE", "follower", "NODE_ID", "one:1");
    NodeRuntime two = nodes.start("ROLE", "follower", "NODE_ID", "two:2");
    leader = nodes.start("ROLE", "leader", "FOLLOWER_URLS", one.url() + "," + two.url());
    await().until(() -> status().split("\"streaming\"", -1).length == 3);
  }

  private String status() throws IOException, InterruptedException {
    return nodes.get(leader.url() + "/v1/status").body();
  }

  private void put(int times, int quorum) throws IOException, InterruptedException {
    for (int i = 0; i < times; i++) {
      assertThat(nodes.send("PUT", leader.url() + "/v1/kv/k?w=" + quorum, "v").body())
          .contains("\"required\":" + quorum);
    }
  }

  @Test
  void statusListsCompletionsPerQuorumAndTheyAddUp() throws Exception {
    assertThat(status()).contains("\"completions\":[],");
    put(3, 0);
    put(7, 2);
    String status = status();
    assertThat(status).contains("\"completions\":[{\"w\":2,\"writes\":7,\"followers\":[");
    assertThat(sumOfCompleted(status)).isEqualTo(7);
    put(5, 1);
    assertThat(status()).contains("{\"w\":1,\"writes\":5,").contains("{\"w\":2,\"writes\":7,");
    assertThat(sumOfCompleted(status())).isEqualTo(12);
  }

  private static long sumOfCompleted(String status) {
    return COMPLETED.matcher(status).results().mapToLong(one -> Long.parseLong(one.group(2))).sum();
  }

  @Test
  void statusListsRoundTripsOfEachFollower() throws Exception {
    assertThat(status().split("\"round_trip\":\\{\"count\":0,\"p50_us\":0.0", -1)).hasSize(3);
    put(20, 2);
    Matcher roundTrip = ROUND_TRIP.matcher(status());
    for (int follower = 0; follower < 2; follower++) {
      assertThat(roundTrip.find()).isTrue();
      assertThat(Long.parseLong(roundTrip.group(1))).isBetween(1L, 20L);
      double before = 0;
      for (int percentile = 2; percentile <= 5; percentile++) {
        double micros = Double.parseDouble(roundTrip.group(percentile));
        assertThat(micros).isPositive().isGreaterThanOrEqualTo(before);
        before = micros;
      }
    }
  }

  @Test
  void followerStatusHasNoCompletionsOrRoundTrips() throws Exception {
    put(1, 2);
    assertThat(nodes.get(nodes.url(0) + "/v1/status").body())
        .contains("\"role\":\"follower\"")
        .doesNotContain("completions", "round_trip");
  }
}
