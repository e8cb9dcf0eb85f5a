package io.quorate.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.net.URI;
import java.net.http.HttpResponse;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Lists of independent writes over HTTP, against a real node. JSON uses single quotes. */
final class WriteListsTest {

  private final LocalNodes nodes =
      new LocalNodes()
          .set("MAX_VALUE_BYTES", "1000")
          .set("SEGMENT_BYTES", "4194304")
          .set("LEASE_MS", "100");
  private String url = "";

  @AfterEach
  void stop() {
    nodes.close();
  }

  private void lead(String... variables) throws Exception {
    url = nodes.set("ROLE", "leader").start(variables).url();
    await().until(() -> nodes.get(url + "/readyz").statusCode() == 200);
  }

  private static String put(String key, String value) {
    return "{'op':'put','key':'" + key + "','value':'" + value + "'}";
  }

  private static String add(String key, long amount) {
    return "{'op':'add','key':'" + key + "','amount':" + amount + "}";
  }

  private HttpResponse<String> send(String id, String... items) throws Exception {
    String body = ("[" + String.join(",", items) + "]").replace('\'', '"');
    return nodes.send("POST", url + "/v1/writes", body, "Idempotency-Key", id);
  }

  private static void assertResults(HttpResponse<String> response, String versions, String sums) {
    assertThat(response.body())
        .endsWith("\"versions\":[" + versions + "],\"sums\":[" + sums + "]}");
  }

  private String value(String key) throws Exception {
    return nodes.get(url + "/v1/kv/" + key).body();
  }

  @Test
  void itemsApplyInOrderAndWatchesSeeSeparateWrites() throws Exception {
    lead();

    assertResults(
        send("id", put("a", "1"), add("n", 2), put("a", "2"), add("n", -5)), "1,2,3,4", "2,-3");

    assertThat(value("a")).isEqualTo("2");
    assertThat(value("n")).isEqualTo("-3");
    try (var events =
        new BufferedReader(
            new InputStreamReader(
                URI.create(url + "/v1/watch?after=1.0").toURL().openStream(),
                StandardCharsets.UTF_8))) {
      assertThat(events.lines().filter(line -> line.startsWith("data:")).limit(4))
          .hasSize(4)
          .noneMatch(line -> line.contains("more"));
    }
    assertThat(nodes.get(url + "/metrics").body())
        .contains("quorate_writes_total{outcome=\"confirmed\"} 4.0");
  }

  @Test
  void itemThatCannotBeAppliedHoldsBackOnlyItsOwnKey() throws Exception {
    lead();
    nodes.send("PUT", url + "/v1/kv/text", "no number");
    nodes.send("PUT", url + "/v1/kv/lease?ttl=1h", "");
    nodes.send("PUT", url + "/v1/kv/attached?lease=lease", "");

    var response =
        send(
            "id",
            add("text", 1),
            put("a", "1"),
            put("text", "later"),
            put("lease", ""),
            add("n", Long.MAX_VALUE),
            add("n", 1));

    assertResults(response, "null,4,null,null,5,null", Long.toString(Long.MAX_VALUE));
    assertThat(value("text")).isEqualTo("no number");
  }

  @Test
  void retryGetsTheSameResultsAfterARestartEvenIfItWithdrawsAnItem(@TempDir Path data)
      throws Exception {
    lead("DATA_DIR", data.toString());
    nodes.send("PUT", url + "/v1/kv/text", "no number");
    assertResults(send("none", add("text", 1)), "null", "");
    assertResults(send("some", add("n", 1), add("text", 1), add("n", 1)), "3,null,4", "1,2");
    nodes.send("PUT", url + "/v1/kv/text", "0");
    nodes.stop(0);
    assertThat(ByteBuffer.wrap(Files.readAllBytes(data.resolve("identity"))).getInt(8))
        .isEqualTo(9);
    lead("DATA_DIR", data.toString());

    assertResults(send("none", add("text", 1)), "null", "");
    assertResults(send("some", add("n", 1), add("text", 1), add("n", 1)), "3,null,4", "1,2");
    assertResults(send("some", "null", add("text", 1), add("n", 1)), "3,null,4", "1,2");
    assertThat(send("some", add("n", 1), add("text", 1), add("n", 2)).statusCode()).isEqualTo(422);
    assertThat(send("some", "null", add("text", 1)).statusCode()).isEqualTo(422);
    assertThat(send("some", "null", add("text", 1), add("n", 2)).statusCode()).isEqualTo(422);
    assertThat(List.of(value("n"), value("text"))).containsExactly("2", "0");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void withdrawnItemDoesNotMakeOtherContentARetry(boolean sequenced) throws Exception {
    lead();
    String sequence =
        "client=" + "ab".repeat(16) + " slot=0 seq=1 time=" + System.currentTimeMillis();
    String id = sequenced ? sequence : "id";
    assertResults(send(id, put("a", "1"), add("n", 5), put("b", "1")), "1,2,3", "5");

    for (String other :
        List.of(
            put("c", "1"),
            put("a", "2"),
            put("b", "1"),
            add("a", 1),
            "{'op':'delete','key':'a'}",
            "{'op':'put','key':'a','value':'1','ttl':'1h'}")) {
      assertThat(send(id, other, add("n", 5), "null").statusCode()).as(other).isEqualTo(422);
    }
    assertResults(send(id, put("a", "1"), add("n", 5), "null"), "1,2,3", "5");
    assertResults(send(id, "null", "null", "null"), "1,2,3", "5");
  }

  @Test
  void receiptsDoNotGrowAFullStoreWithoutBound() throws Exception {
    lead("MAX_STORE_BYTES", "100000", "MAX_VALUE_BYTES", "100000");
    nodes.send("PUT", url + "/v1/kv/large", "x".repeat(90_000));
    String[] items = new String[100];
    Arrays.fill(items, put("a", "1"));

    List<Integer> statuses = new ArrayList<>();
    for (int list = 0; list < 20; list++) {
      statuses.add(send("list-" + list, items).statusCode());
    }

    assertThat(statuses).startsWith(200).endsWith(429);
    assertThat(nodes.send("DELETE", url + "/v1/kv/large", "").statusCode()).isEqualTo(200);
    assertThat(send("after", put("a", "1")).statusCode()).isEqualTo(200);
  }

  @Test
  void itemThatReadsOrHasAConditionRefusesTheList() throws Exception {
    lead();
    for (String item :
        List.of(
            "{'op':'get','key':'b'}",
            "{'op':'delete','key':'b','if_match':'*'}",
            "{'op':'put','key':'b','value':'','ttl':'keep'}",
            "{'op':'put','key':'b','value':'','lease':'c'}")) {
      assertThat(send("id", put("a", "1"), item).body())
          .contains("400", "item 2: a list of writes takes");
    }
    for (String query : List.of("wait=1s", "if_match=1.1", "lease=c")) {
      String body = "[" + put("a", "1").replace('\'', '"') + "]";
      assertThat(nodes.send("POST", url + "/v1/writes?" + query, body).statusCode()).isEqualTo(400);
    }
    assertThat(nodes.get(url + "/v1/kv/a").statusCode()).isEqualTo(404);
  }
}
