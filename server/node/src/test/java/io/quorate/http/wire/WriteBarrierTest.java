package io.quorate.http.wire;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.http.ReceivedResponse;
import io.quorate.http.TestLeader;
import io.quorate.http.Wire;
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
  void renewalOvertakesADeleteByPrefix() {
    wire.send(PUT + Wire.request("PUT", "/v1/kv/lock?w=1&ttl=1h", "holder"));
    leader.deliver(0, 1);
    confirm(2);

    wire.send(DELETE_PREFIX + Wire.request("PATCH", "/v1/kv/lock?w=1&ttl=1h", "")).runTasks();

    assertThat(leader.lastVersion()).isEqualTo(4);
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
