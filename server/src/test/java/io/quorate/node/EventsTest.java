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
    assertThat(response.statusCode()).isEqualTo(200);
    return JsonObject.parse(response.body().getBytes(StandardCharsets.UTF_8)).getObjects("events");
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
    }
  }

  private interface Callers {
    HttpResponse<String> send(String name, String method, String path) throws Exception;
  }
}
