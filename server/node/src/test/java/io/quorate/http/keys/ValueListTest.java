package io.quorate.http.keys;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.http.TestLeader;
import io.quorate.http.Wire;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Listings with values, and their revision. */
final class ValueListTest {
  private final TestLeader leader = new TestLeader(1);
  private final Wire wire = new Wire(leader);

  @Test
  void pageHasValuesAndTheRevisionToWatchAfter() {
    assertThat(wire.call("GET", "/v1/kv?values=true").text())
        .isEqualTo("{\"keys\":[],\"next\":null,\"revision\":\"0.0\"}");
    wire.put("/v1/kv/a", "1");
    wire.put("/v1/kv/b", "2");
    assertThat(wire.call("GET", "/v1/kv?values=true").text().replace('"', '\''))
        .isEqualTo(
            "{'keys':[{'key':'a','value':'1','version':1,'epoch':1},{'key':'b','value':'2','version':2,'epoch':1}],'next':null,'revision':'1.2'}");
  }

  @Test
  void metadataHasSizeAndExpiryButNoValue() {
    wire.put("/v1/kv/a", "123");
    wire.put("/v1/kv/b?ttl=1h", "");
    assertThat(wire.call("GET", "/v1/kv?metadata=true").text().replace('"', '\''))
        .contains(
            "{'key':'a','size':3,'version':1,'epoch':1}",
            "{'key':'b','size':0,'version':2,'epoch':1,'expires_at_ms':");
  }

  @Test
  void revisionStaysBeforeAnUnconfirmedWrite() {
    wire.put("/v1/kv/a", "1");
    leader.holding();
    new Wire(leader).send("PUT /v1/kv/b?w=1 HTTP/1.1\r\nHost: n0\r\nContent-Length: 0\r\n\r\n");
    wire.put("/v1/kv/c?w=0", "3");
    assertThat(wire.call("GET", "/v1/kv").text()).contains("\"c\"", "\"revision\":\"1.1\"");
  }

  @Test
  void pageEndsAfterAMebibyteOfValues() {
    String value = "x".repeat(400_000);
    List.of("a", "b", "c").forEach(key -> wire.put("/v1/kv/" + key, value));
    assertThat(wire.call("GET", "/v1/kv?values=true").text().replace(value, "X").replace('"', '\''))
        .startsWith(
            "{'keys':[{'key':'a','value':'X','version':1,'epoch':1},{'key':'b','value':'X','version':2,'epoch':1}],'next':'b'");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "/v1/kv/a?timeout=1s&recurse",
        "/v1/kv?prefix=a&recurse",
        "/v1/watch?prefix=a&from=x&recurse"
      })
  void readsNameIgnoredParameters(String target) {
    assertThat(wire.call("GET", target).header("Ignored-Parameters")).isEqualTo("recurse");
  }
}
