package io.quorate.http.wire;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.http.TestFollower;
import io.quorate.http.TestLeader;
import io.quorate.http.Wire;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** How long a connection may idle. */
public final class IdleCloseHandlerTest {

  private final TestLeader leader = new TestLeader(1);
  private final Wire wire = new Wire(leader);

  public static void passSeconds(Wire wire, int seconds) {
    wire.channel.freezeTime();
    for (int i = 0; i < seconds; i++) {
      wire.channel.advanceTimeBy(1, TimeUnit.SECONDS);
      wire.channel.runScheduledPendingTasks();
    }
  }

  @Test
  void idleConnectionIsClosedAfterAMinute() {
    passSeconds(wire, 59);
    assertThat(wire.isOpen()).isTrue();
    passSeconds(wire, 30);
    assertThat(wire.received()).isEmpty();
    assertThat(wire.isOpen()).isFalse();
  }

  @Test
  void emptyLinesDoNotKeepAConnectionOpen() {
    for (int i = 0; i < 9 && wire.isOpen(); i++) {
      wire.send("\r\n\r\n");
      passSeconds(wire, 10);
    }
    assertThat(wire.received()).isEmpty();
    assertThat(wire.isOpen()).isFalse();
  }

  @Test
  void requestWithoutItsBodyTimesOutAfterAMinute() {
    wire.send("PUT /v1/kv/k HTTP/1.1\r\nHost: a\r\nContent-Length: 2\r\n\r\n");
    passSeconds(wire, 59);
    assertThat(wire.isOpen()).isTrue();
    passSeconds(wire, 30);
    wire.response().assertNotApplied(408);
    assertThat(wire.isOpen()).isFalse();
  }

  @Test
  void activeConnectionStaysOpen() {
    for (int i = 0; i < 10; i++) {
      passSeconds(wire, 50);
      assertThat(wire.call("GET", "/livez").status()).isEqualTo(200);
    }
  }

  @Test
  void clientWithinTheIdleTimeoutIsAlwaysServed() {
    assertThat(wire.call("GET", "/livez").header("Keep-Alive")).isEqualTo("timeout=54");
    for (int seconds = 50; seconds <= 89; seconds++) {
      passSeconds(wire, seconds);
      assertThat(wire.call("GET", "/livez").status()).isEqualTo(200);
    }
    passSeconds(wire, 105);
    assertThat(wire.isOpen()).isFalse();
  }

  @Test
  void connectionStaysOpenWhileAWriteWaitsForItsQuorum() {
    leader.holding();
    wire.put("/v1/kv/first?w=0", "v");
    wire.send(Wire.request("PUT", "/v1/kv/k", "v"));
    passSeconds(wire, 600);
    assertThat(wire.isOpen()).isTrue();
    leader.deliver(0, 2);
    assertThat(wire.response().status()).isEqualTo(200);
    passSeconds(wire, 40);
    assertThat(wire.isOpen()).isTrue();
    passSeconds(wire, 65);
    assertThat(wire.isOpen()).isFalse();
  }

  @Test
  void connectionOfALeaderMayIdleForTenMinutes() {
    Wire link = new Wire(new TestFollower());
    assertThat(link.callWithBody("POST", "/v1/replication/append", "x").status()).isEqualTo(200);
    passSeconds(link, 599);
    assertThat(link.isOpen()).isTrue();
    passSeconds(link, 30);
    assertThat(link.isOpen()).isFalse();
  }
}
