package io.quorate.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.quorate.access.Secrets;
import io.quorate.client.http.JsonObject;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The events of real nodes. */
final class EventsTest {

  private static List<JsonObject> events(HttpResponse<String> response) {
    return json(response).requireObjects("events");
  }

  private static JsonObject json(HttpResponse<String> response) {
    assertThat(response.statusCode()).isEqualTo(200);
    return JsonObject.parse(response.body().getBytes(StandardCharsets.UTF_8));
  }

  private static List<String> texts(HttpResponse<String> response) {
    return events(response).stream().map(event -> event.getString("text", "")).toList();
  }

  @Test
  @Tag("slow")
  void changeOfASettingAndOfTheLeaderAreToldOnce(@TempDir Path disks) throws Exception {
    try (SmallCluster cluster = new SmallCluster(disks)) {
      String change = "max_delay_ms changed from 0 to 1";
      cluster.send("PATCH", cluster.leader(), "/v1/config", "{\"max_delay_ms\":1}");
      await()
          .until(
              () ->
                  texts(cluster.get(cluster.follower(), "/v1/events?local=true")).contains(change));
      cluster.send("POST", cluster.leader(), "/v1/switchover?to=" + cluster.follower(), "");

      HttpResponse<String> response = cluster.get(cluster.leader(), "/v1/events");
      assertThat(texts(response)).containsOnlyOnce(change);
      assertThat(events(response))
          .extracting(event -> event.getString("kind", ""))
          .contains("outage")
          .containsSubsequence(
              "setting_changed", "election_started", "vote", "vote", "election_won");
      assertThat(events(response))
          .filteredOn(event -> "vote".equals(event.getString("kind")))
          .allMatch(vote -> vote.has("candidate"));
      assertThat(json(response).requireObjects("incidents"))
          .extracting(incident -> incident.requireString("text"))
          .contains("anonymous client at 127.0.0.1: change the settings: done; " + change)
          .anyMatch(
              text ->
                  text.matches(
                      "anonymous client at .*: switch over to .*: done; (writes paused|no leader).*"));
    }
  }

  @Test
  @Tag("slow")
  void addedNodeIsNeitherDownNorSaidToHaveLostData(@TempDir Path disks) throws Exception {
    try (LocalNodes nodes = new LocalNodes()) {
      nodes.set("SEGMENT_BYTES", "4194304").set("FAILOVER", "manual");
      String added =
          nodes.start("ROLE", "follower", "DATA_DIR", disks.resolve("a").toString()).url();
      String follower =
          nodes.start("ROLE", "follower", "DATA_DIR", disks.resolve("b").toString()).url();
      String leader =
          nodes
              .start(
                  "ROLE",
                  "leader",
                  "FOLLOWER_URLS",
                  follower,
                  "DATA_DIR",
                  disks.resolve("c").toString())
              .url();
      assertThat(nodes.get(added + "/v1/events").body())
          .contains("\"membership\":\"none\"")
          .doesNotContain("outage");
      await().until(() -> nodes.send("PUT", leader + "/v1/kv/k?w=all", "v").statusCode() == 200);
      HttpResponse<String> change = nodes.send("POST", leader + "/v1/members?add=" + added, "");
      assertThat(change.statusCode()).as(change.body()).isEqualTo(200);

      assertThat(nodes.get(leader + "/v1/events").body())
          .contains("add " + added + ": done")
          .doesNotContain("lost its data", "has no data");
    }
  }

  @Test
  void auditedWriteShowsItsKeyAndClientOnlyToThoseWhoMaySeeThem(@TempDir Path directory)
      throws Exception {
    Map<String, String> tokens = new HashMap<>();
    List<String> accounts = new ArrayList<>();
    Map.of("boss", "admin", "shop", "write", "reader", "read a/", "monitor", "metrics")
        .forEach(
            (name, rights) -> {
              String token = Secrets.newToken();
              tokens.put(name, token);
              accounts.add(name + " " + Secrets.hashed(token) + " " + rights);
            });
    try (LocalNodes nodes = new LocalNodes()) {
      nodes
          .set("AUTH_FILE", Files.write(directory.resolve("auth"), accounts).toString())
          .set("CLUSTER_TOKEN", Secrets.newToken())
          .set("AUDIT_PREFIXES", "a/,b/")
          .start("ROLE", "leader");
      Callers callers =
          (name, method, path) ->
              nodes.send(
                  method, nodes.url(0) + path, "", "Authorization", "Bearer " + tokens.get(name));
      callers.send("shop", "PUT", "/v1/kv/a/1");
      callers.send("shop", "PUT", "/v1/kv/b/secret");
      callers.send("shop", "DELETE", "/v1/kv/a/1");

      assertThat(texts(callers.send("boss", "GET", "/v1/events?key=a/1&limit=1")))
          .containsExactly("shop at 127.0.0.1: delete a/1: revision 1.3, confirmed");
      assertThat(callers.send("reader", "GET", "/v1/events?prefix=a/").body())
          .contains("another client: delete a/1")
          .doesNotContain("shop", "secret");
      assertThat(callers.send("boss", "GET", "/v1/events?key=c").body())
          .contains("\"audited\":false");
      assertThat(texts(callers.send("monitor", "GET", "/v1/events")))
          .contains("started with 0 keys")
          .noneMatch(text -> text.contains("secret"));
      assertThat(callers.send("monitor", "GET", "/v1/events?key=a/1").statusCode()).isEqualTo(403);
      assertThat(callers.send("reader", "GET", "/v1/events?key=b/secret").statusCode())
          .isEqualTo(403);
      assertThat(callers.send("reader", "GET", "/v1/events?prefix=").statusCode()).isEqualTo(403);

      callers.send("shop", "DELETE", "/v1/kv?prefix=b/sec");
      String deletion =
          "shop at 127.0.0.1: deleted 1 key with the prefix b/sec; the revision before is 1.3";
      assertThat(texts(callers.send("boss", "GET", "/v1/events"))).contains(deletion);
      for (String query : List.of("key=b/secret", "prefix=b/")) {
        assertThat(events(callers.send("boss", "GET", "/v1/events?" + query)))
            .last()
            .returns("delete_prefix", write -> write.getString("operation"))
            .returns("b/secret", write -> write.getString("key"))
            .returns("1.4", write -> write.getString("revision"))
            .returns("1.3", write -> write.getString("revert_to"));
      }
      assertThat(events(callers.send("boss", "GET", "/v1/events?key=b/second"))).isEmpty();
      for (String restricted : List.of("monitor", "reader")) {
        assertThat(callers.send(restricted, "GET", "/v1/events").body())
            .contains("another client: deleted 1 key by prefix")
            .doesNotContain("shop", "b/sec");
      }

      callers.send("shop", "PUT", "/v1/kv/unaudited/1");
      callers.send("shop", "DELETE", "/v1/kv?prefix=unaudited/");
      assertThat(events(callers.send("boss", "GET", "/v1/events?key=unaudited/1")))
          .singleElement()
          .returns("unaudited/", write -> write.getString("key"))
          .returns(true, write -> write.requireBoolean("summary"));
    }
  }

  private interface Callers {
    HttpResponse<String> send(String name, String method, String path) throws Exception;
  }
}
