package io.quorate.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The feed of confirmed writes over real sockets. */
@Tag("slow")
final class WatchTest {

  @AutoClose private final LocalNodes nodes = new LocalNodes().set("EVENT_LOOPS", "2");

  /**
   * Starts a leader and waits until it is ready. Without followers, writes are confirmed at once.
   */
  private String startLeader(String... variables) throws Exception {
    List<String> all = new ArrayList<>(List.of("ROLE", "leader"));
    all.addAll(List.of(variables));
    String url = nodes.start(all.toArray(String[]::new)).url();
    await().until(() -> nodes.get(url + "/readyz").statusCode() == 200);
    return url;
  }

  private void put(String node, String key, String value) throws Exception {
    assertThat(nodes.send("PUT", node + "/v1/kv/" + key, value).statusCode()).isEqualTo(200);
  }

  private static List<String> comment(String text, String reached) {
    return List.of(": " + text, "id: " + reached);
  }

  private static List<String> event(String revision, String kind, String data) {
    return List.of("id: " + revision, "event: " + kind, "data: " + data);
  }

  private static String revision(@Nullable List<String> event) {
    return Objects.requireNonNull(event).get(0).substring("id: ".length());
  }

  @Test
  void watchReportsEveryConfirmedWriteInOrder() throws Exception {
    String node = startLeader();
    put(node, "a", "one");
    nodes.send("PUT", node + "/v1/kv/b", new byte[] {(byte) 0xff, 0});
    nodes.send("DELETE", node + "/v1/kv/a", "");
    try (EventStream watch = new EventStream(node, "/v1/watch?from=0.0")) {
      assertThat(watch.head().get(0)).isEqualTo("HTTP/1.1 200 OK");
      assertThat(watch.head())
          .contains(
              "content-type: text/event-stream; charset=utf-8",
              "cache-control: no-store",
              "transfer-encoding: chunked",
              "connection: close");
      assertThat(watch.next()).isEqualTo(comment("watching after 0.0", "0.0"));
      assertThat(watch.next())
          .isEqualTo(
              event("1.1", "put", "{\"key\":\"a\",\"value\":\"one\",\"version\":1,\"epoch\":1}"));
      assertThat(watch.next())
          .isEqualTo(
              event(
                  "1.2",
                  "put",
                  "{\"key\":\"b\",\"value_base64\":\"/wA=\",\"version\":2,\"epoch\":1}"));
      assertThat(watch.next())
          .isEqualTo(event("1.3", "delete", "{\"key\":\"a\",\"version\":3,\"epoch\":1}"));
      put(node, "c/line", "two\nlines");
      assertThat(watch.next())
          .isEqualTo(
              event(
                  "1.4",
                  "put",
                  "{\"key\":\"c/line\",\"value\":\"two\\nlines\",\"version\":4,\"epoch\":1}"));
    }
  }

  @Test
  void watchStartsNowOrAtFromOrAfterTheLastEventId() throws Exception {
    String node = startLeader();
    for (int i = 1; i <= 5; i++) {
      put(node, "k" + i, "v");
    }
    try (EventStream now = new EventStream(node, "/v1/watch");
        EventStream from = new EventStream(node, "/v1/watch?from=1.3");
        EventStream after =
            new EventStream(
                node, "/v1/watch?from=1.1", "Last-Event-ID: 1.3", "Accept: text/event-stream");
        EventStream later = new EventStream(node, "/v1/watch?from=1.7")) {
      assertThat(now.next()).isEqualTo(comment("watching after 1.5", "1.5"));
      assertThat(from.next()).isEqualTo(comment("watching after 1.2", "1.2"));
      assertThat(after.next()).isEqualTo(comment("watching after 1.3", "1.3"));
      assertThat(later.next()).isEqualTo(comment("watching after 1.6", "1.6"));
      put(node, "k6", "v");
      put(node, "k7", "v");
      assertThat(revision(now.next())).isEqualTo("1.6");
      assertThat(revision(from.next())).isEqualTo("1.3");
      assertThat(revision(after.next())).isEqualTo("1.4");
      assertThat(revision(later.next())).isEqualTo("1.7");
    }
  }

  @Test
  void watchReportsOnlyKeysWithThePrefix() throws Exception {
    String node = startLeader();
    try (EventStream watch = new EventStream(node, "/v1/watch?prefix=a%2F&from=0.0")) {
      assertThat(watch.next()).isEqualTo(comment("watching after 0.0", "0.0"));
      for (String key : List.of("a", "a/", "b", "a/x", "aa/")) {
        put(node, key, "v");
      }
      assertThat(revision(watch.next())).isEqualTo("1.2");
      assertThat(revision(watch.next())).isEqualTo("1.4");
    }
  }

  @Test
  void watchReportsProgressEvenWithoutMatchingKeys() throws Exception {
    String node = startLeader("WATCH_HEARTBEAT_MS", "50");
    try (EventStream watch = new EventStream(node, "/v1/watch?prefix=rare")) {
      assertThat(watch.next()).isEqualTo(comment("watching after 0.0", "0.0"));
      put(node, "k", "v");
      List<String> beat = watch.next();
      while (comment("nothing new", "0.0").equals(beat)) {
        beat = watch.next();
      }
      assertThat(beat).isEqualTo(comment("nothing new", "1.1"));
    }
  }

  @Test
  void watchReportsABatchInOrderAndCanResumeWithinIt() throws Exception {
    NodeRuntime follower = nodes.start("ROLE", "follower");
    String leader = startLeader("FOLLOWER_URLS", follower.url());
    put(leader, "k", "v");
    try (EventStream atLeader = new EventStream(leader, "/v1/watch?from=1.2");
        EventStream atFollower = new EventStream(follower.url(), "/v1/watch?from=1.2");
        EventStream middle = new EventStream(leader, "/v1/watch", "Last-Event-ID: 1.3")) {
      String batch =
          "[{\"op\":\"put\",\"key\":\"z\",\"value\":\"1\"},{\"op\":\"delete\",\"key\":\"k\"},"
              + "{\"op\":\"put\",\"key\":\"a\",\"value\":\"2\"}]";
      assertThat(nodes.send("POST", leader + "/v1/batch", batch).statusCode()).isEqualTo(200);
      put(leader, "b", "v");
      for (EventStream watch : List.of(atLeader, atFollower)) {
        assertThat(watch.nextEvent())
            .isEqualTo(
                event(
                    "1.2",
                    "put",
                    "{\"key\":\"z\",\"value\":\"1\",\"version\":2,\"epoch\":1,\"more\":true}"));
        assertThat(watch.nextEvent())
            .isEqualTo(
                event("1.3", "delete", "{\"key\":\"k\",\"version\":3,\"epoch\":1,\"more\":true}"));
        assertThat(revision(watch.nextEvent())).isEqualTo("1.4");
        assertThat(revision(watch.nextEvent())).isEqualTo("1.5");
      }
      assertThat(revision(middle.nextEvent())).isEqualTo("1.4");
      assertThat(revision(middle.nextEvent())).isEqualTo("1.5");
    }
  }

  @Test
  void watchReportsABatchOnlyOnceItIsConfirmed() throws Exception {
    NodeRuntime follower = nodes.start("ROLE", "follower");
    String leader =
        startLeader(
            "FOLLOWER_URLS",
            follower.url(),
            "WATCH_HEARTBEAT_MS",
            "50",
            "MIN_DELAY_MS",
            "2000",
            "MAX_DELAY_MS",
            "2000");
    String batch =
        "[{\"op\":\"put\",\"key\":\"a\",\"value\":\"1\"},{\"op\":\"put\",\"key\":\"b\",\"value\":\"2\"}]";
    try (EventStream watch = new EventStream(leader, "/v1/watch?from=0.0")) {
      assertThat(watch.next()).isEqualTo(comment("watching after 0.0", "0.0"));
      assertThat(nodes.send("POST", leader + "/v1/batch?w=1&timeout=50ms", batch).statusCode())
          .isEqualTo(504);
      List<String> beat = watch.next();
      while (comment("nothing new", "0.0").equals(beat)) {
        beat = watch.next();
      }
      assertThat(beat).isEqualTo(heldBack("held back by 1.2, 0 of 1 follower", "0.0"));
      assertThat(revision(watch.nextEvent())).isEqualTo("1.1");
      assertThat(revision(watch.next())).isEqualTo("1.2");
    }
  }

  @Test
  void watchRefusesInvalidRequests() throws Exception {
    String node = startLeader();
    String watch = node + "/v1/watch";
    HttpResponse<String> from = nodes.get(watch + "?from=7");
    assertThat(from.statusCode()).isEqualTo(400);
    assertThat(from.body())
        .contains("from=7: from takes a revision such as 1.42: epoch and version");
    HttpResponse<String> last = nodes.send("GET", watch, "", "Last-Event-ID", "x");
    assertThat(last.statusCode()).isEqualTo(400);
    assertThat(last.body()).contains("Last-Event-ID: x: Last-Event-ID takes a revision");
    assertThat(nodes.get(watch + "?prefix=%ff").body()).contains("is not UTF-8");
    assertThat(nodes.send("DELETE", watch, "").statusCode()).isEqualTo(405);
    HttpResponse<String> head = nodes.send("HEAD", watch, "");
    assertThat(head.statusCode()).isEqualTo(200);
    assertThat(head.headers().firstValue("content-type"))
        .hasValue("text/event-stream; charset=utf-8");
    assertThat(nodes.get(node + "/v1/status").body()).contains("\"watchers\":0");
  }

  @Test
  void watchFromAnEvictedRevisionGetsTheOldestAvailableOne() throws Exception {
    String node = startLeader("BACKLOG_BYTES", "2048");
    for (int i = 1; i <= 100; i++) {
      put(node, "k", "value " + i);
    }
    HttpResponse<String> gone = nodes.get(node + "/v1/watch?from=0.0");
    assertThat(gone.statusCode()).isEqualTo(410);
    assertThat(gone.headers().firstValue("content-type")).hasValue("application/problem+json");
    String oldest = gone.body().replaceAll(".*\"oldest\":\"([0-9.]+)\".*", "$1");
    try (EventStream watch = new EventStream(node, "/v1/watch?from=" + oldest)) {
      watch.next();
      int version = Integer.parseInt(oldest.substring(2));
      assertThat(version).isBetween(60, 90);
      for (; version <= 100; version++) {
        assertThat(revision(watch.next())).isEqualTo("1." + version);
      }
    }
  }

  @Test
  void quietWatchResumesOnANodeThatHasJoinedSince(@TempDir Path disks) throws Exception {
    nodes.set("SEGMENT_BYTES", "4194304").set("FAILOVER", "manual");
    String added = nodes.start("ROLE", "follower", "DATA_DIR", disks.resolve("a").toString()).url();
    String first = nodes.start("ROLE", "follower", "DATA_DIR", disks.resolve("b").toString()).url();
    String leader = startLeader("FOLLOWER_URLS", first, "DATA_DIR", disks.resolve("c").toString());
    put(leader, "missed", "v");
    put(leader, "seen", "v");
    assertThat(nodes.send("POST", leader + "/v1/members?add=" + added, "").statusCode())
        .isEqualTo(200);
    put(leader, "next", "v");
    await().until(() -> nodes.get(added + "/v1/kv/next?consistency=local").statusCode() == 200);
    await().until(() -> nodes.get(added + "/readyz").statusCode() == 200);

    try (EventStream resumed = new EventStream(added, "/v1/watch?after=1.2");
        EventStream behind = new EventStream(added, "/v1/watch?after=1.1");
        EventStream notInherited = new EventStream(added, "/v1/watch?after=0.2")) {
      assertThat(resumed.head().get(0)).isEqualTo("HTTP/1.1 200 OK");
      assertThat(resumed.next()).isEqualTo(comment("watching after 1.2", "1.2"));
      assertThat(resumed.next()).anyMatch(line -> line.contains("\"key\":\"next\""));
      assertThat(behind.head().get(0)).isEqualTo("HTTP/1.1 410 Gone");
      assertThat(notInherited.head().get(0)).isEqualTo("HTTP/1.1 410 Gone");
    }
  }

  @Test
  void watchOfNewWritesWaitsUntilItsNodeKnowsWhichAreNew() throws Exception {
    String follower = nodes.start("ROLE", "follower", "LINK_TIMEOUT_MS", "300").url();
    HttpResponse<String> refused = nodes.get(follower + "/v1/watch");
    assertThat(refused.statusCode()).isEqualTo(503);
    assertThat(refused.body()).contains("cannot tell which writes are new");
    String leader = startLeader("FOLLOWER_URLS", follower, "LINK_TIMEOUT_MS", "300");
    try (EventStream watch = new EventStream(follower, "/v1/watch")) {
      assertThat(watch.next()).isEqualTo(comment("watching after 0.0", "0.0"));
      put(leader, "k", "new");
      assertThat(revision(watch.nextEvent())).isEqualTo("1.1");
    }
  }

  @Test
  void followerThatHasLostItsLeaderStillAcceptsAWatchOfNewWrites() throws Exception {
    String follower = nodes.start("ROLE", "follower", "LINK_TIMEOUT_MS", "300").url();
    String leader = startLeader("FOLLOWER_URLS", follower, "LINK_TIMEOUT_MS", "300");
    try (EventStream watch = new EventStream(follower, "/v1/watch")) {
      put(leader, "k", "old");
      assertThat(revision(watch.nextEvent())).isEqualTo("1.1");
      nodes.stop(1);
      assertThat(watch.nextEvent()).contains("event: cut");
    }
    try (EventStream watch = new EventStream(follower, "/v1/watch")) {
      assertThat(watch.next()).isEqualTo(comment("watching after 1.1", "1.1"));
    }
  }

  @Test
  void idleWatchStaysOpenWithHeartbeats() throws Exception {
    String node = startLeader("WATCH_HEARTBEAT_MS", "300", "IDLE_TIMEOUT_MS", "100");
    try (EventStream watch = new EventStream(node, "/v1/watch")) {
      assertThat(watch.next()).isEqualTo(comment("watching after 0.0", "0.0"));
      for (int beat = 0; beat < 3; beat++) {
        assertThat(watch.next()).isEqualTo(comment("nothing new", "0.0"));
      }
      put(node, "k", "v");
      assertThat(revision(watch.next())).isEqualTo("1.1");
    }
  }

  @Test
  void watchReportsThatAWriteHoldsItBack() throws Exception {
    NodeRuntime one = nodes.start("ROLE", "follower");
    NodeRuntime two = nodes.start("ROLE", "follower");
    try (Relay relay = new Relay(two.url())) {
      String leader =
          startLeader(
              "FOLLOWER_URLS", one.url() + "," + relay.url(),
              "WRITE_QUORUM", "2",
              // The paused follower is considered connected throughout the test.
              "LINK_TIMEOUT_MS", "600000");
      assertWatchesReportTheirHold(leader, one, relay);
    }
  }

  private void assertWatchesReportTheirHold(String leader, NodeRuntime one, Relay relay)
      throws Exception {
    put(leader, "k", "v");
    try (EventStream atLeader = new EventStream(leader, "/v1/watch?from=1.1");
        EventStream atFollower = new EventStream(one.url(), "/v1/watch?from=1.1")) {
      assertThat(revision(atLeader.nextEvent())).isEqualTo("1.1");
      assertThat(revision(atFollower.nextEvent())).isEqualTo("1.1");
      relay.startDiscarding();
      HttpResponse<String> unconfirmed =
          nodes.send("PUT", leader + "/v1/kv/k?w=2&timeout=50ms", "v");
      assertThat(unconfirmed.statusCode()).isEqualTo(504);
      put(leader, "k?w=1", "v");
      assertThat(atLeader.next()).isEqualTo(heldBack("held back by 1.2, 1 of 2 followers", "1.1"));
      assertThat(atFollower.next())
          .isEqualTo(
              heldBack(
                  "held back: confirmed through 1.1 as far as this node knows, applied through 3",
                  "1.1"));
      assertThat(nodes.get(leader + "/v1/status").body())
          .contains("\"held_back_by\":{\"epoch\":1,\"version\":2,\"required\":2,\"acks\":1}")
          .contains("\"watchers\":1");
    }
  }

  @Test
  void overtakenWatchIsCutWithAResumeRevision() throws Exception {
    String node = startLeader("BACKLOG_BYTES", "1000000");
    try (EventStream watch = new EventStream(node, "/v1/watch?from=0.0")) {
      String value = "v".repeat(100_000);
      for (int i = 0; i < 150; i++) {
        put(node, "k" + i, value);
      }
      int version = 1;
      List<String> event = watch.nextEvent();
      while (event != null && !event.contains("event: cut")) {
        assertThat(revision(event)).isEqualTo("1." + version);
        version++;
        event = watch.nextEvent();
      }
      assertThat(version).isLessThan(150);
      assertThat(revision(event)).isEqualTo("1." + (version - 1));
      assertThat(Objects.requireNonNull(event).get(2))
          .startsWith("data: {\"resume\":\"1." + (version - 1) + "\",\"reason\":\"");
      assertThat(watch.next()).isNull();
    }
  }

  @Test
  void stalledWatchesDoNotHinderOthers() throws Exception {
    String node = startLeader("MAX_ANSWER_BYTES", "500000");
    String value = "v".repeat(1_000_000);
    for (int i = 1; i <= 12; i++) {
      put(node, "k" + i, value);
    }
    List<EventStream> stalled = new ArrayList<>();
    try (EventStream watch = new EventStream(node, "/v1/watch?from=0.0")) {
      for (int i = 0; i < 8; i++) {
        stalled.add(new EventStream(node, "/v1/watch?from=0.0"));
      }
      for (int version = 1; version <= 12; version++) {
        assertThat(revision(watch.nextEvent())).isEqualTo("1." + version);
      }
      assertThat(nodes.send("HEAD", node + "/v1/kv/absent", "").statusCode()).isEqualTo(404);
      put(node, "k", "v");
      assertThat(revision(watch.nextEvent())).isEqualTo("1.13");
    } finally {
      for (EventStream each : stalled) {
        each.close();
      }
    }
  }

  @Test
  void stalledWatchIsClosed() throws Exception {
    String node = startLeader("ANSWER_TIMEOUT_MS", "400");
    try (EventStream watch = new EventStream(node, "/v1/watch?from=0.0")) {
      String value = "v".repeat(1_000_000);
      for (int i = 0; i < 12; i++) {
        put(node, "k" + i, value);
      }
      await().until(() -> nodes.get(node + "/v1/status").body().contains("\"watchers\":0"));
      assertThat(watch.head()).isNotEmpty();
    }
  }

  @Test
  void stoppingNodeSendsWatchesAResumeRevision() throws Exception {
    String node = startLeader();
    put(node, "k", "v");
    try (EventStream watch = new EventStream(node, "/v1/watch?from=0.0")) {
      assertThat(watch.next()).isEqualTo(comment("watching after 0.0", "0.0"));
      assertThat(revision(watch.next())).isEqualTo("1.1");
      nodes.stop(0);
      assertThat(watch.nextEvent())
          .isEqualTo(
              List.of(
                  "id: 1.1",
                  "event: cut",
                  "data: {\"resume\":\"1.1\",\"reason\":\"this node is stopping\",\"code\":\"stopping\"}"));
      assertThat(watch.next()).isNull();
    }
  }

  @Test
  void openWatchesAreCountedAndLimited() throws Exception {
    String node = startLeader("MAX_WATCHES", "1", "WATCH_HEARTBEAT_MS", "50");
    try (EventStream watch = new EventStream(node, "/v1/watch")) {
      assertThat(watch.next()).isEqualTo(comment("watching after 0.0", "0.0"));
      HttpResponse<String> second = nodes.get(node + "/v1/watch");
      assertThat(second.statusCode()).isEqualTo(503);
      assertThat(second.headers().firstValue("retry-after")).hasValue("1");
      assertThat(nodes.get(node + "/v1/status").body()).contains("\"watchers\":1");
      assertThat(nodes.get(node + "/metrics").body()).contains("quorate_watchers 1.0");
    }
    await().until(() -> nodes.get(node + "/v1/status").body().contains("\"watchers\":0"));
    try (EventStream next = new EventStream(node, "/v1/watch")) {
      assertThat(next.head().get(0)).isEqualTo("HTTP/1.1 200 OK");
    }
  }

  private static List<String> heldBack(String text, String position) {
    return List.of(": " + text, "id: " + position, "code: held_back");
  }
}
