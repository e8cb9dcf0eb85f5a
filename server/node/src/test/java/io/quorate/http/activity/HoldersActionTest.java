package io.quorate.http.activity;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.http.TestLeader;
import io.quorate.http.Wire;
import org.junit.jupiter.api.Test;

final class HoldersActionTest {
  private static final String CONFIRMED = "\"confirmed\":true";
  private static final String UNCONFIRMED = "\"confirmed\":false";

  private final TestLeader leader = new TestLeader(1).holding();
  private final Wire wire = new Wire(leader);

  private String report() {
    return wire.call("GET", "/v1/holders?key=k").text();
  }

  private void write(String method, String target) {
    wire.another().send(Wire.request(method, target, "")).runTasks();
  }

  private void acknowledge() {
    leader.deliver(0, leader.lastVersion());
  }

  @Test
  void acquisitionAndReleaseAreUnconfirmedUntilTheirQuorum() {
    assertThat(report()).contains("\"held\":false", CONFIRMED);

    write("PUT", "/v1/kv/k?ttl=1h");
    assertThat(report()).contains("\"held\":true", UNCONFIRMED);
    acknowledge();
    assertThat(report()).contains("\"held\":true", CONFIRMED);

    write("DELETE", "/v1/kv/k");
    assertThat(report()).contains("\"held\":false", UNCONFIRMED);
    acknowledge();
    assertThat(report()).contains("\"held\":false", CONFIRMED);
  }

  @Test
  void attachedKeyIsUnconfirmedWhileItsLeaseIs() {
    write("PUT", "/v1/kv/lease?ttl=1h");
    acknowledge();
    write("PUT", "/v1/kv/k?lease=lease");
    acknowledge();
    assertThat(report()).contains(CONFIRMED);

    write("PATCH", "/v1/kv/lease?ttl=1h");
    assertThat(report()).contains(UNCONFIRMED);
  }
}
