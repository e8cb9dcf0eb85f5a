package io.quorate.http.keys;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.http.ReceivedResponse;
import io.quorate.http.TestLeader;
import io.quorate.http.Wire;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code if_value} and {@code ttl_if_new}. */
final class ValueConditionTest {
  private final Wire wire = new Wire(new TestLeader(1));

  private ReceivedResponse post(String path, String items, String... headers) {
    return wire.callWithBody("POST", path, "[" + items.replace('\'', '"') + "]", headers);
  }

  private String json(String key) {
    return wire.call("GET", "/v1/kv/" + key, "Accept: application/json").text();
  }

  @Test
  void writeAppliesOnlyIfTheKeyHasTheValue() {
    wire.call("DELETE", "/v1/kv/k?if_value=").assertNotApplied(412);
    wire.put("/v1/kv/k", "");
    assertThat(wire.put("/v1/kv/k?if_value=", "a b+").status()).isEqualTo(200);
    ReceivedResponse other = wire.call("DELETE", "/v1/kv/k?if_value=a+b");
    other.assertNotApplied(412);
    assertThat(other.text()).contains("is at 1.2 and has another value");
    wire.call("PATCH", "/v1/kv/k?ttl=1m30s&if_value=a").assertNotApplied(412);
    wire.call("DELETE", "/v1/kv/k?if_value=a+b%2B&if_match=1.1").assertNotApplied(412);
    wire.call("DELETE", "/v1/kv/k?if_value=%").assertNotApplied(400);
    assertThat(wire.call("DELETE", "/v1/kv/k?if_value=a+b%2B").status()).isEqualTo(200);
  }

  @Test
  void batchComparesTextOrBytes() {
    post("/v1/batch", "{'op':'put','key':'k','value_base64':'/wA='}");
    post("/v1/batch", "{'op':'check','key':'k','if_value':'x'}").assertNotApplied(412);
    assertThat(post("/v1/batch", "{'op':'delete','key':'k','if_value_base64':'/wA='}").status())
        .isEqualTo(200);
    post("/v1/writes", "{'op':'delete','key':'k','if_value':'x'}").assertNotApplied(400);
  }

  @ParameterizedTest
  @ValueSource(strings = {"/v1/batch", "/v1/writes"})
  void onlyTheAddThatCreatesACounterSetsItsTimeToLive(String path) {
    wire.put("/v1/kv/old", "1");
    post(path, "{'op':'add','key':'new','amount':1,'ttl_if_new':'1.5s'}");
    String expiry = json("new").replaceAll(".*(\"expires_at_ms\":[0-9]+).*", "$1");
    post(
        path,
        "{'op':'add','key':'new','amount':1,'ttl_if_new':'1h'},{'op':'add','key':'old','amount':1,'ttl_if_new':'1h'}");
    assertThat(json("new")).contains("\"value\":\"2\"", "expires_at_ms", expiry);
    assertThat(json("old")).contains("\"value\":\"2\"").doesNotContain("expires_at_ms");
  }

  @Test
  void laterAddOfTheSameListKeepsTheNewTimeToLive() {
    post(
        "/v1/writes",
        "{'op':'add','key':'k','amount':1,'ttl_if_new':'1h'},{'op':'add','key':'k','amount':1}");
    assertThat(json("k")).contains("\"value\":\"2\"", "expires_at_ms");
  }

  @ParameterizedTest
  @ValueSource(strings = {"'if_value':'1'", "'ttl_if_new':'1s'"})
  void idempotencyKeyCoversTheField(String field) {
    wire.put("/v1/kv/k", "1");
    String add = "{'op':'add','key':'k','amount':1," + field + "}";
    assertThat(post("/v1/batch", add, "Idempotency-Key: once").status()).isEqualTo(200);
    assertThat(post("/v1/batch", add, "Idempotency-Key: once").status()).isEqualTo(200);
    post("/v1/batch", add.replace("'1", "'2"), "Idempotency-Key: once").assertNotApplied(422);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "'op':'put','value':'v','ttl_if_new':'1s'",
        "'op':'add','amount':1,'ttl_if_new':'1s','ttl':'1s'",
        "'op':'add','amount':1,'ttl_if_new':'keep'",
        "'op':'delete','if_value':1",
        "'op':'delete','if_value_base64':'!'",
        "'op':'delete','if_value':'','if_value_base64':''"
      })
  void invalidItemIsRefused(String fields) {
    post("/v1/batch", "{'key':'k'," + fields + "}").assertNotApplied(400);
  }
}
