package io.quorate.http.exchange;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.http.ReceivedResponse;
import io.quorate.http.TestLeader;
import io.quorate.http.Wire;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Which parameters and headers a write refuses instead of ignoring them. */
final class UnusedOptionsTest {
  private static final String ITEMS = "[{\"op\":\"put\",\"key\":\"k\",\"value\":\"v\"}]";

  private final TestLeader leader = new TestLeader(1);
  private final Wire wire = new Wire(leader);

  private ReceivedResponse send(String method, String target, String... fields) {
    String body = method.equals("POST") ? ITEMS : "";
    return wire.callWithBody(method, target, target.contains("config") ? "{}" : body, fields);
  }

  @ParameterizedTest
  @CsvSource({
    "PUT, /v1/kv/k?tll=30s, tll",
    "PUT, /v1/kv/k?w=1&amp;ttl=30s, amp;ttl",
    "PUT, /v1/kv/k?ttl_if_new=30s, ttl_if_new",
    "PUT, /v1/kv/k?ttl:30s, ttl:30s",
    "PUT, /v1/kv/k?=30s, =",
    "PUT, /v1/kv/k?ifmatch=1.1, ifmatch",
    "PUT, /v1/kv/k?dry_run=false, dry_run",
    "PUT, /v1/kv/k?consistency=local, consistency",
    "PUT, /v1/kv/k?min_version=1.1, min_version",
    "PUT, /v1/kv/k?ID=7&tll=30s, tll",
    "PATCH, /v1/kv/k?ttl=1m&grase=1m, grase",
    "DELETE, /v1/kv/k?older_than=1h, older_than",
    "DELETE, /v1/kv?prefix=k&ttl=1s, ttl",
    "DELETE, /v1/kv?prefix=k&wait=1s, wait",
    "POST, /v1/batch?ttl=30s, ttl",
    "POST, /v1/batch?grace=30s, grace",
    "POST, /v1/batch?lease=l, lease",
    "POST, /v1/batch?ID=7, ID",
    "POST, /v1/writes?ttl=30s, ttl",
    "POST, /v1/writes?poll=1s, poll",
    "POST, /v1/members?remove=f1&dry_run=true, dry_run",
    "POST, /v1/switchover?too=f1, too",
    "POST, /v1/promote?forced=true, forced",
    "PATCH, /v1/config?write_quorum=1, write_quorum"
  })
  void writeWithAnUnusedParameterIsRefused(String method, String target, String name) {
    wire.put("/v1/kv/k?ttl=1h", "v");
    ReceivedResponse refused = send(method, target);
    refused.assertNotApplied(400);
    assertThat(refused.text()).contains(name + " is not a parameter of this request, which takes");
    assertThat(leader.lastVersion()).isOne();
  }

  @ParameterizedTest
  @CsvSource({
    "PUT, /v1/kv/k?consistency=confirmed&ID=0b6c-4f",
    "DELETE, /v1/kv/k?consistency=confirmed",
    "PATCH, /v1/config?timeout=900ms",
    "DELETE, /v1/kv?prefix=k&after=&timeout=900ms"
  })
  void whatTerraformClientsAndFollowersAddIsAccepted(String method, String target) {
    assertThat(send(method, target).status()).isEqualTo(200);
  }

  @ParameterizedTest
  @ValueSource(strings = {"TTL", "X-TTL", "Quorate-TTL", "Expires-In", "X-Expires", "Lease"})
  void lifetimeInAHeaderIsRefused(String name) {
    send("PUT", "/v1/kv/k", name + ": 30s").assertNotApplied(400);
    send("POST", "/v1/batch", name + ": 30s").assertNotApplied(400);
    send("POST", "/v1/writes", name + ": 30s").assertNotApplied(400);
  }

  @ParameterizedTest
  @ValueSource(strings = {"Expires: 0", "Cache-Control: max-age=0", "X-Token-Expiry: 1700000000"})
  void headersOfCachesAndProxiesAreIgnored(String field) {
    assertThat(send("PUT", "/v1/kv/k", field).status()).isEqualTo(200);
  }
}
