package io.quorate.http.wire;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.quorate.access.Credentials;
import io.quorate.core.data.Key;
import io.quorate.core.store.Entry;
import io.quorate.http.HttpServer;
import io.quorate.http.ReceivedResponse;
import io.quorate.http.TestFollower;
import io.quorate.http.TestLeader;
import io.quorate.http.TestLeaderSearch;
import io.quorate.http.Wire;
import io.quorate.http.exchange.HttpOptions;
import io.quorate.http.request.CurrentRoutes;
import io.quorate.replication.api.Replica;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** Pipelines that mix ordinary writes with waiting ones and with deletes by prefix. */
final class WriteBarrierTest {
  private static final String PUT = Wire.request("PUT", "/v1/kv/p/a?w=1&ttl=1h", "first");
  private static final String DELETE_PREFIX = Wire.request("DELETE", "/v1/kv?prefix=p/&w=1", "");

  private final TestLeader leader = new TestLeader(1).holding();
  private final Wire wire = new Wire(leader);

  /** Confirms the write with this version, which must be the newest. */
  private void confirm(long version) {
    wire.runTasks();
    assertThat(leader.lastVersion()).isEqualTo(version);
    leader.deliver(0, version);
  }

  private ReceivedResponse read() {
    return wire.another().call("GET", "/v1/kv/p/a");
  }

  @Test
  void waitingWriteFollowsAnEarlierWrite() {
    wire.send(PUT + Wire.request("PUT", "/v1/kv/p/a?w=1&wait=1h&if_match=*", "second"));
    confirm(1);
    confirm(2);

    assertThat(wire.responses()).map(ReceivedResponse::status).containsExactly(200, 200);
    assertThat(read().text()).isEqualTo("second");
  }

  @Test
  void deleteByPrefixFindsTheKeyOfAnEarlierWrite() {
    wire.send(PUT + DELETE_PREFIX);
    confirm(1);
    confirm(2);

    assertThat(wire.responses().get(1).text()).contains("\"deleted\":1");
    assertThat(read().status()).isEqualTo(404);
  }

  @Test
  void writeFollowsADeleteByPrefix() {
    wire.send(PUT + DELETE_PREFIX + Wire.request("PUT", "/v1/kv/p/a?w=1", "second"));
    confirm(1);
    confirm(2);
    confirm(3);

    assertThat(wire.responses()).map(ReceivedResponse::status).containsExactly(200, 200, 200);
    assertThat(read().text()).isEqualTo("second");
  }

  @Test
  void renewalOvertakesAHeldWrite() {
    wire.send(Wire.request("PUT", "/v1/kv/lock?w=1&ttl=1h", "holder"));
    confirm(1);

    wire.send(PUT + DELETE_PREFIX + Wire.request("PATCH", "/v1/kv/lock?w=1&ttl=1h", ""));
    wire.runTasks();

    assertThat(leader.store().newest(Key.of("lock"))).extracting(Entry::version).isEqualTo(3L);
  }

  @Test
  void writeWhoseTimeoutPassesWhileItIsHeldIsNotApplied() {
    wire.send(PUT + DELETE_PREFIX.replace("&w=1", "&w=1&timeout=1ms"));
    long sentNanos = System.nanoTime();
    await().until(() -> System.nanoTime() - sentNanos > TimeUnit.MILLISECONDS.toNanos(1));
    confirm(1);

    wire.responses().get(1).assertNotApplied(503);
    assertThat(read().text()).isEqualTo("first");
  }

  @Test
  void writeWhoseBodyAFollowerHasDiscardedIsNotExecutedAfterAnElection() {
    var follower = new TestFollower();
    TestLeaderSearch search = follower.node.leaderSearch;
    search.found = Optional.empty();
    search.promising = true;
    var routes = new CurrentRoutes(routesOf(follower));
    var client = new Wire(routes, HttpOptions.DEFAULT, Credentials.UNSECURED, System::nanoTime);
    client.send(DELETE_PREFIX + PUT).runTasks();

    routes.set(routesOf(leader));
    search.setLeader("http://127.0.0.1:1");
    search.next.complete(search.found);

    assertThat(client.responses()).map(ReceivedResponse::status).containsExactly(307, 307);
    assertThat(leader.lastVersion()).isZero();
  }

  private static CurrentRoutes.RoleRoutes routesOf(Replica replica) {
    HttpOptions options = HttpOptions.DEFAULT;
    return CurrentRoutes.RoleRoutes.of(HttpServer.routes(replica, options), options);
  }

  @Test
  void heldWriteEndsWithItsConnection() {
    wire.send(PUT + DELETE_PREFIX);
    var unused = wire.channel.close();
    confirm(1);
    wire.runTasks();

    assertThat(leader.lastVersion()).isEqualTo(1);
    assertThat(read().text()).isEqualTo("first");
  }
}
