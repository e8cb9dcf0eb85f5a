package io.quorate.http.keys;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.state.TestLimits;
import io.quorate.http.ReceivedResponse;
import io.quorate.http.TestLeader;
import io.quorate.http.Wire;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Deleting by prefix. */
final class PrefixDeleteTest {
  private final TestLeader leader = new TestLeader(1);
  private final Wire wire = new Wire(leader);

  private void put(String... keys) {
    for (String key : keys) {
      assertThat(wire.put("/v1/kv/" + key, "v").status()).isEqualTo(200);
    }
  }

  private ReceivedResponse delete(String query, String... headers) {
    return wire.call("DELETE", "/v1/kv?" + query, headers);
  }

  @Test
  void deletesOnlyTheKeysWithThePrefix() {
    put("a", "a/1", "a/2", "b");
    assertThat(delete("prefix=a/&w=1").text())
        .startsWith("{\"deleted\":2,\"next\":null,\"epoch\":1,\"version\":6,");
    assertThat(wire.call("GET", "/v1/kv").text()).contains("\"a\"", "\"b\"").doesNotContain("a/");
    assertThat(delete("prefix=a/").text()).isEqualTo("{\"deleted\":0,\"next\":null}");
    assertThat(leader.lastVersion()).isEqualTo(6);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "/v1/kv?prefix=a&limit=2",
        "/v1/kv?prefix=a&LIMIT=",
        "/v1/kv?prefix=a&end=a2",
        "/v1/kv?prefix=a&reverse=true",
        "/v1/kv?prefix=a&delimiter=/",
        "/v1/kv?prefix=a&count=true",
        "/v1/kv?prefix=a&min_version=1.1",
        "/v1/kv?prefix=a&max-keys=1",
        "/v1/kv?prefix=a&recursive=false",
        "/v1/kv?prefix=a&if_value=v",
        "/v1/kv?prefix=a&dry_run=true",
        "/v1/kv/a1?dryRun=All",
        "/v1/kv/a1?dry-run",
        "/v1/kv/a1?older_than=1h"
      })
  void parameterThatWouldNarrowADeleteIsRefused(String target) {
    put("a1");
    wire.call("DELETE", target).assertNotApplied(400);
    assertThat(leader.lastVersion()).isOne();
  }

  @Test
  void continuesAfterAThousandKeys() {
    IntStream.range(1000, 2001).forEach(number -> put("k" + number));
    assertThat(delete("prefix=k").text()).startsWith("{\"deleted\":1000,\"next\":\"k1999\"");
    assertThat(delete("prefix=k&after=k1999").text()).startsWith("{\"deleted\":1,\"next\":null");
  }

  @Test
  void retryReportsTheFirstResultAndDeletesNothingNew() {
    put("a/1", "a/2");
    delete("prefix=a/", "Idempotency-Key: once");
    assertThat(delete("prefix=a/", "Idempotency-Key: once").text())
        .startsWith("{\"deleted\":2,\"next\":\"a/2\"");
    put("a/1");
    assertThat(delete("prefix=a/", "Idempotency-Key: once").header("Idempotency-Replayed"))
        .isEqualTo("true");
    assertThat(wire.call("GET", "/v1/kv/a/1").status()).isEqualTo(200);
    delete("prefix=a", "Idempotency-Key: once").assertNotApplied(422);
  }

  @Test
  void retryOfADeleteThatFoundNothingDeletesNothingNew() {
    String first = delete("prefix=a/", "Idempotency-Key: once").text();
    put("a/1");
    ReceivedResponse retry = delete("prefix=a/", "Idempotency-Key: once");
    assertThat(retry.text()).isEqualTo(first).isEqualTo("{\"deleted\":0,\"next\":null}");
    assertThat(retry.header("Idempotency-Replayed")).isEqualTo("true");
    assertThat(wire.call("GET", "/v1/kv?limit=1").text()).contains("\"a/1\"", "\"next\":null");
    delete("prefix=b", "Idempotency-Key: once").assertNotApplied(422);
  }

  @Test
  void retryOfAnEmptyPageContinuesAtTheSameKey() {
    IntStream.rangeClosed(1000, 5000).forEach(number -> wire.call("DELETE", "/v1/kv/k/" + number));
    String first = delete("prefix=k/", "Idempotency-Key: once").text();
    put("k/0");
    assertThat(delete("prefix=k/", "Idempotency-Key: once").text())
        .isEqualTo(first)
        .isEqualTo("{\"deleted\":0,\"next\":\"k/4999\"}");
  }

  @Test
  void fullStoreAcceptsADeleteThatFindsNothing() {
    Wire full = new Wire(new TestLeader(1, new TestLimits().storeBytes(1).make()));
    assertThat(full.call("DELETE", "/v1/kv?prefix=a", "Idempotency-Key: once").status())
        .isEqualTo(200);
  }

  @Test
  void retryOfADeleteOfAnAbsentKeyDeletesNothingNew() {
    wire.call("DELETE", "/v1/kv/a", "Idempotency-Key: once");
    put("a");
    assertThat(wire.call("DELETE", "/v1/kv/a", "Idempotency-Key: once").status()).isEqualTo(200);
    assertThat(wire.call("GET", "/v1/kv/a").status()).isEqualTo(200);
  }

  @Test
  void leaderWithoutAReadLeaseDoesNotClaimThatNothingIsLeft() {
    leader.readLeaseExpired = true;
    delete("prefix=a").assertNotApplied(503);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "/v1/kv",
        "/v1/kv?prefix=",
        "/v1/kv?prefix=a&w=9",
        "/v1/kv/a?recurse",
        "/v1/kv/a?Recursive=true"
      })
  void ambiguousDeleteIsRefused(String target) {
    put("a");
    wire.call("DELETE", target).assertNotApplied(400);
    assertThat(leader.lastVersion()).isEqualTo(1);
  }
}
