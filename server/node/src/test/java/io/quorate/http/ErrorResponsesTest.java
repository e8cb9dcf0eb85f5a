package io.quorate.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.data.Refusal;
import io.quorate.http.exchange.HttpOptions;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Each cause has its code, with the status that earlier releases have sent. */
final class ErrorResponsesTest {

  private final TestLeader leader = new TestLeader(3);
  private final Wire wire =
      new Wire(HttpServer.routes(leader, HttpOptions.DEFAULT), HttpOptions.DEFAULT);

  @ParameterizedTest
  @CsvSource({
    "NOT_LEADING, 503, not_leading",
    "MOVED, 503, not_leading",
    "IMPOSSIBLE_QUORUM, 503, quorum_impossible",
    "TOO_FEW_CONNECTED, 503, too_few_connected",
    "TOO_MANY_WAITING, 429, too_many_waiting",
    "QUEUE_TIMEOUT, 503, queue_timeout",
    "STORE_FULL, 507, store_full",
    "DISK_FULL, 507, disk_full",
    "CONDITION_UNMET, 412, condition_unmet",
    "CONDITION_UNCERTAIN, 503, condition_uncertain",
    "NOT_A_NUMBER, 409, not_a_number",
    "OVERFLOW, 409, overflow",
    "RESULTS_TOO_LARGE, 413, results_too_large",
    "NO_SUCH_LEASE, 412, no_such_lease",
    "LEASE_CONFLICT, 409, lease_conflict",
    "TOO_MANY_LEASED_KEYS, 413, too_many_leased_keys",
    "OTHER_PAYLOAD, 422, idempotency_key_reused",
    "TOO_MANY_RECEIPTS, 429, too_many_idempotency_keys",
    "SEQUENCE_SUPERSEDED, 409, sequence_superseded",
    "SEQUENCE_EXPIRED, 409, sequence_expired",
    "SEQUENCE_AHEAD, 409, sequence_ahead",
    "SEQUENCE_UNSUPPORTED, 409, sequence_unsupported"
  })
  void refusedWriteNamesItsCause(Refusal.Kind kind, int status, String code) {
    leader.refusal = new Refusal(kind, "no");
    assertError(wire.put("/v1/kv/k", "v"), status, code);
  }

  @ParameterizedTest
  @CsvSource({
    "GET, /v1/kv/absent, , 404, no_such_key",
    "GET, /v1/writes/1.99, , 404, no_such_write",
    "GET, /v1/absent, , 404, not_found",
    "DELETE, /v1/status, , 405, method_not_allowed",
    "GET, /v1/kv/k, 'If-Match: \"1.1\"', 412, condition_unmet",
    "PUT, /v1/kv/k?w=many, , 400, bad_request",
    "PUT, /v1/kv/k, Host: second, 400, bad_request",
    "PUT, /v1/kv/k, Expect: more, 417, expectation_failed"
  })
  void refusedRequestNamesItsCause(
      String method, String target, @Nullable String header, int status, String code) {
    wire.send(
        header == null
            ? Wire.request(method, target, "")
            : Wire.request(method, target, "", header));
    assertError(wire.responses().get(0), status, code);
  }

  @Test
  void longKeyIsNamed() {
    assertError(wire.put("/v1/kv/" + "k".repeat(513), "v"), 414, "uri_too_long");
  }

  @Test
  void largeHeaderIsNamed() {
    wire.send(Wire.request("GET", "/v1/kv/k", "", "Padding: " + "x".repeat(100_000)));
    assertError(wire.responses().get(0), 431, "headers_too_large");
  }

  @Test
  void writesInDoubtNameTheirCauses() {
    leader.holding();
    wire.send(Wire.request("PUT", "/v1/kv/a?timeout=1s", "v"));
    leader.passTime(2_000_000_000L);
    assertError(wire.responses().get(0), 504, "unconfirmed");

    wire.send(Wire.request("PUT", "/v1/kv/b", "v"));
    leader.stopLeading();
    assertError(wire.responses().get(0), 503, "outcome_unknown");
  }

  private static void assertError(ReceivedResponse response, int status, String code) {
    assertThat(response.status()).isEqualTo(status);
    assertThat(response.text()).contains("\"code\":\"" + code + "\"");
  }
}
