package io.quorate.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Zones over HTTP: the leader and a forwarding follower in zone a, and a follower in zone b. */
@Tag("slow")
final class ZonesTest {

  private final LocalNodes nodes =
      new LocalNodes().set("LINK_TIMEOUT_MS", "10000").set("SEGMENT_BYTES", "4194304");
  private final Path disks;
  private final String far;
  private final String near;
  private final String leader;

  ZonesTest(@TempDir Path disks) throws Exception {
    this.disks = disks;
    far = start("far", "ZONE", "b");
    near = start("near", "ZONE", "a");
    leader =
        start(
            "first",
            "ZONE",
            "a",
            "ROLE",
            "leader",
            "FOLLOWER_URLS",
            far + "," + near,
            "WRITE_ZONES",
            "2");
    await().until(() -> nodes.send("PUT", near + "/v1/kv/p/1?w=all", "v").statusCode() == 200);
  }

  private String start(String disk, String... variables) throws Exception {
    return nodes.set("DATA_DIR", disks.resolve(disk).toString()).start(variables).url();
  }

  @AfterEach
  void stop() {
    nodes.close();
  }

  private String send(String method, String target, String body, String... headers)
      throws Exception {
    HttpResponse<String> response =
        nodes.send(method, near + target, body.replace('\'', '"'), headers);
    assertThat(response.headers().firstValue("Ignored-Parameters")).isEmpty();
    return response.statusCode() + " " + response.body().replace('"', '\'');
  }

  @Test
  void everyKindOfWriteWaitsForTheOtherZone() throws Exception {
    assertThat(send("PUT", "/v1/kv/k?w=0&zones=2", "v")).startsWith("200").contains("'required':1");
    assertThat(send("PUT", "/v1/kv/k?w=all&zones=2", "v"))
        .startsWith("200")
        .contains("'required':2");
    String delay =
        "{'followers':{'"
            + far.substring("http://".length())
            + "':{'min_delay_ms':60000,'max_delay_ms':60000}}}";
    assertThat(send("PATCH", "/v1/config", delay)).startsWith("200");
    assertThat(send("PUT", "/v1/kv/k?w=0", "v")).startsWith("200");
    assertThat(send("PUT", "/v1/kv/k?zones=1", "v", "Idempotency-Key", "x")).startsWith("200");

    assertThat(
            List.of(
                send("PUT", "/v1/kv/k?timeout=50ms", "v", "Idempotency-Key", "x"),
                send("PUT", "/v1/kv/k?timeout=50ms", "v"),
                send("PATCH", "/v1/kv/k?ttl=1m&zones=2&timeout=50ms", ""),
                send("DELETE", "/v1/kv/k?zones=2&timeout=50ms", ""),
                send("DELETE", "/v1/kv?prefix=p/&zones=2&timeout=50ms", ""),
                send("POST", "/v1/batch?zones=2&timeout=50ms", "[{'op':'delete','key':'k'}]")))
        .allSatisfy(
            response ->
                assertThat(response).startsWith("504").contains("'zones':1,'required_zones':2"));

    nodes.stop(0);
    await().until(() -> nodes.get(leader + "/readyz").body().contains("writes need 2 zones"));
    assertThat(send("PUT", "/v1/kv/k", "v")).startsWith("503").contains("not_applied");
    assertThat(send("PATCH", "/v1/config", "{'write_zones':1}")).startsWith("200");
    assertThat(send("PUT", "/v1/kv/k", "v")).startsWith("200");
    assertThat(send("GET", "/v1/status?leader=true", ""))
        .contains(
            "'available':2,'writable_without':false", "'available':0,'writable_without':true");
  }

  @Test
  void impossibleZonesAreRefusedAndTheSettingsAreInherited() throws Exception {
    for (String zones : List.of("3", "0", "-1", "two", "", "99999999999999999999", "2&zones=1")) {
      assertThat(send("PUT", "/v1/kv/k?zones=" + zones, "v")).startsWith("400").contains("zones");
    }
    assertThat(send("PUT", "/v1/kv/k?zones=3", "v", "Idempotency-Key", "x")).startsWith("400");
    assertThat(send("GET", "/v1/kv/k", "")).startsWith("404");
    for (String field :
        List.of("'write_zones':3", "'write_zones':[2]", "'leader_zone':'a b'", "'leader_zone':1")) {
      assertThat(send("PATCH", "/v1/config", "{" + field + "}")).startsWith("400");
    }
    String spare = start("spare", "ZONE", "a");
    assertThat(send("POST", "/v1/members?remove=" + far + "&add=" + spare, ""))
        .startsWith("409")
        .contains("last node of zone b");

    assertThat(send("PATCH", "/v1/config", "{'leader_zone':'a'}")).startsWith("200");
    assertThat(nodes.send("POST", leader + "/v1/switchover?to=" + near, "").statusCode())
        .isEqualTo(200);
    assertThat(send("PUT", "/v1/kv/k", "v")).startsWith("200");
    assertThat(send("GET", "/v1/config", "")).contains("'write_zones':2,'leader_zone':'a'");
    assertThat(send("PATCH", "/v1/config", "{'leader_zone':null}"))
        .startsWith("200")
        .doesNotContain("leader_zone");
  }
}
