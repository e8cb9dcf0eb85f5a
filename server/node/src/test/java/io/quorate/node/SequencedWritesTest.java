package io.quorate.node;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.quorate.log.offline.Restore;
import java.io.BufferedReader;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Sequenced writes over HTTP, against real nodes. */
final class SequencedWritesTest {

  private final LocalNodes nodes =
      new LocalNodes()
          .set("MAX_IDEMPOTENCY_KEYS", "0")
          .set("MAX_VALUE_BYTES", "1000")
          .set("SEGMENT_BYTES", "4194304");
  private final long startMillis = System.currentTimeMillis();
  private String url = "";

  @AfterEach
  void stop() {
    nodes.close();
  }

  private void lead(String... variables) throws Exception {
    url = nodes.set("ROLE", "leader").start(variables).url();
    await().until(() -> nodes.get(url + "/readyz").statusCode() == 200);
  }

  private static String id(int client, long number, long timeMillis) {
    return String.format(
        Locale.ROOT, "client=%032x slot=0 seq=%d time=%d", client, number, timeMillis);
  }

  private HttpResponse<String> put(String value, String id) throws Exception {
    return nodes.send("PUT", url + "/v1/kv/key", value, "Idempotency-Key", id);
  }

  private static void assertReplays(HttpResponse<String> retry, HttpResponse<String> first) {
    assertThat(retry.statusCode()).as(retry.body()).isEqualTo(200);
    assertThat(retry.headers().firstValue("Idempotency-Replayed")).contains("true");
    assertThat(retry.headers().firstValue("ETag")).isEqualTo(first.headers().firstValue("ETag"));
  }

  private static void assertRefused(HttpResponse<String> response, String reason) {
    assertThat(response.statusCode()).as(response.body()).isEqualTo(409);
    assertThat(response.body()).contains("not_applied", "\"sequence\":\"" + reason + '"');
  }

  private static long acceptedMillis(HttpResponse<String> refusal) {
    return Long.parseLong(refusal.body().replaceFirst("(?s).*\"time_ms\":(\\d+).*", "$1"));
  }

  @Test
  void everyKindOfWriteIsAppliedOnce() throws Exception {
    lead();
    String[][] writes = {
      {"PUT", "/v1/kv/a?if_none_match=*", "value"},
      {"PATCH", "/v1/kv/a?ttl=1h", ""},
      {
        "POST", "/v1/batch", "[{\"op\":\"delete\",\"key\":\"b\"},{\"op\":\"delete\",\"key\":\"c\"}]"
      },
      {"DELETE", "/v1/kv?prefix=a", ""},
      {"DELETE", "/v1/kv?prefix=none", ""},
      {"DELETE", "/v1/kv/a", ""}
    };
    int number = 0;
    for (String[] write : writes) {
      String[] header = {"Idempotency-Key", id(1, ++number, startMillis)};
      HttpResponse<String> first = nodes.send(write[0], url + write[1], write[2], header);
      assertReplays(nodes.send(write[0], url + write[1], write[2], header), first);
      assertThat(put("other", header[1]).statusCode()).isEqualTo(422);
    }
    assertRefused(put("late", id(1, 1, startMillis)), "superseded");
    assertThat(put("value", "client=1 seq=1").body()).contains("400", "32 hexadecimal digits");
    assertThat(nodes.get(url + "/metrics").body()).contains("quorate_client_slots 1.0");
  }

  @Test
  void clientWithAWrongClockLearnsTheTime() throws Exception {
    lead("MAX_CLIENT_SLOTS", "1");
    HttpResponse<String> ahead = put("value", id(1, 1, 2 * startMillis));
    assertRefused(ahead, "ahead");
    assertThat(put("value", id(1, 2, acceptedMillis(ahead))).statusCode()).isEqualTo(200);
    assertThat(put("value", id(2, 1, 0)).statusCode()).isEqualTo(200);

    HttpResponse<String> behind = put("value", id(3, 1, 0));
    assertRefused(behind, "expired");
    assertThat(put("value", id(3, 2, acceptedMillis(behind))).statusCode()).isEqualTo(200);
  }

  @Test
  void slotsAndHorizonSurviveARestartAndABackup(@TempDir Path directory) throws Exception {
    Path data = directory.resolve("data");
    Path restored = directory.resolve("restored");
    Path backup = directory.resolve("backup");
    nodes.set("MAX_CLIENT_SLOTS", "1").set("LEASE_MS", "100");
    lead("DATA_DIR", data.toString());
    String dropped = id(1, 1, startMillis);
    assertThat(put("dropped", dropped).statusCode()).isEqualTo(200);
    String kept = id(2, 1, System.currentTimeMillis() + 1_000);
    HttpResponse<String> first = put("kept", kept);
    try (InputStream snapshot = URI.create(url + "/v1/snapshot").toURL().openStream()) {
      Files.copy(snapshot, backup);
    }
    Restore.run(backup, restored, 1);

    for (Path next : List.of(data, restored)) {
      nodes.stop(0);
      lead("DATA_DIR", next.toString());
      assertReplays(put("kept", kept), first);
      assertRefused(put("dropped", dropped), "expired");
      assertThat(nodes.get(url + "/v1/kv/key").body()).isEqualTo("kept");
    }
  }

  @Test
  void featuresDoNotWaitForAMemberThatIsDown(@TempDir Path directory) throws Exception {
    nodes.set("LEASE_MS", "500").set("FAILOVER", "manual");
    String kept = nodes.start("DATA_DIR", directory + "/kept").url();
    String lost = nodes.start("DATA_DIR", directory + "/lost").url();
    nodes.set("FOLLOWER_URLS", kept + "," + lost);
    lead("DATA_DIR", directory + "/leader");
    await().until(() -> nodes.send("PUT", url + "/v1/kv/k?w=all", "v").statusCode() == 200);
    for (int i = 0; i < 3; i++) {
      nodes.stop(0);
    }

    nodes.start(
        "ROLE",
        "follower",
        "FOLLOWER_URLS",
        "",
        "DATA_DIR",
        directory + "/kept",
        "PORT",
        portOf(kept));
    lead("DATA_DIR", directory + "/leader", "PORT", portOf(url));
    assertThat(
            nodes
                .send("POST", url + "/v1/batch", "[{\"op\":\"add\",\"key\":\"n\",\"amount\":5}]")
                .body())
        .contains("\"sum\":5");
  }

  private static String portOf(String url) {
    return Integer.toString(URI.create(url).getPort());
  }

  @Test
  void leaderWithoutSlotsRefusesSequences() throws Exception {
    lead("MAX_CLIENT_SLOTS", "0");
    assertRefused(put("value", id(1, 1, startMillis)), "unsupported");
    assertThat(nodes.get(url + "/v1/status").body()).contains("\"sequenced_writes\":false");
  }

  @Test
  void followerForwardsTheSequenceOfAFastPathRequest() throws Exception {
    String follower = nodes.start("ROLE", "follower").url();
    lead("FOLLOWER_URLS", follower);
    await().until(() -> nodes.get(follower + "/readyz").statusCode() == 200);
    await()
        .until(
            () -> nodes.get(follower + "/v1/status").body().contains("\"sequenced_writes\":true"));
    String id = id(1, 1, startMillis);
    HttpResponse<String> first =
        nodes.send("DELETE", url + "/v1/kv/key", "", "Idempotency-Key", id);

    try (var socket =
        new Socket(InetAddress.getLoopbackAddress(), URI.create(follower).getPort())) {
      socket.setSoTimeout(30_000);
      String retry =
          "DELETE /v1/kv/key HTTP/1.1\r\nHost: localhost\r\nIdempotency-Key: " + id + "\r\n\r\n";
      socket.getOutputStream().write(retry.getBytes(US_ASCII));
      var response = new BufferedReader(new InputStreamReader(socket.getInputStream(), US_ASCII));
      assertThat(response.lines().takeWhile(line -> !line.isEmpty()))
          .contains(
              "idempotency-replayed: true",
              "etag: " + first.headers().firstValue("ETag").orElseThrow());
    }
  }
}
