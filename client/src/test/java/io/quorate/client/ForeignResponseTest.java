package io.quorate.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayOutputStream;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Responses that come from a proxy instead of a node. */
final class ForeignResponseTest extends AgainstFakeNode {
  private static final String JSON = "application/json";
  private static final String PROBLEM = "application/problem+json";
  private static final String ENTRY = "{'key':'k','value_base64':'dg==','epoch':1,'version':7}";

  record Foreign(int status, String type, String body) {}

  static List<Foreign> responses() {
    return List.of(
        new Foreign(200, "text/html", "<h1>Back soon</h1>"),
        new Foreign(200, JSON, "{'version':3,'keys':[],'deleted':0,'value':'soon'}"),
        new Foreign(200, JSON, FakeNode.WRITTEN + "<hr>"),
        new Foreign(200, JSON, ENTRY.replace("dg", "d?")),
        new Foreign(200, "text/event-stream", "id: soon\n\n"),
        new Foreign(200, "text/event-stream", "event: put\ndata: soon\n\n"),
        new Foreign(302, "text/html", "log in"),
        new Foreign(404, PROBLEM, "{'detail':'no route'}"),
        new Foreign(410, "text/html", "gone"),
        new Foreign(412, JSON, "{}"),
        new Foreign(503, JSON, "{'outcome':'not_applied'}"));
  }

  private FakeNode respond(Foreign foreign) {
    return node.then(foreign.status(), foreign.type(), foreign.body());
  }

  @ParameterizedTest
  @MethodSource("responses")
  void outcomeOfAWriteIsUnknown(Foreign foreign) {
    respond(foreign);
    try (QuorateClient once = QuorateClient.builder(node.url()).withoutIdempotencyKeys().build()) {
      assertThatThrownBy(() -> once.put("k", "v")).isInstanceOf(UnknownOutcomeException.class);
      assertThatThrownBy(() -> once.deletePrefix("k")).isInstanceOf(UnknownOutcomeException.class);
    }
    assertThat(node.requests()).hasSize(2);
  }

  @ParameterizedTest
  @MethodSource("responses")
  void callIsRepeatedUntilANodeResponds(Foreign foreign) {
    respond(foreign).then(200, FakeNode.WRITTEN);
    respond(foreign).then(200, ENTRY);
    respond(foreign).then(200, "{'keys':[" + ENTRY + "],'next':null}");
    respond(foreign)
        .then(404, "{'detail':'version 1.9 was never assigned','code':'no_such_write'}");
    respond(foreign).then(200, ": watching\nid: 1.7\n\n");
    assertThat(client.put("k", "v").revision()).isEqualTo(new Revision(1, 7));
    assertThat(client.get("k").orElseThrow().text()).isEqualTo("v");
    assertThat(client.page("", "", 1, true).entries()).hasSize(1);
    assertThat(client.lookUp(new Revision(1, 9))).isEmpty();
    assertThat(client.watch("", events -> {}).position()).isEqualTo(new Revision(1, 7));
  }

  @Test
  void unknownPathIsNotAnAbsentKey() {
    node.then(404, "{'detail':'there is nothing at /kv/k'}").then(200, ENTRY);
    assertThat(client.get("k")).isPresent();
  }

  @ParameterizedTest
  @CsvSource({"403, UnknownOutcomeException", "413, RejectedException"})
  void refusalOfAProxyIsNotRepeated(int status, String outcome) {
    node.then(status, "text/html", "refused");
    assertThatThrownBy(() -> client.put("k", "v"))
        .hasMessageContaining("status " + status)
        .extracting(failure -> failure.getClass().getSimpleName())
        .isEqualTo(outcome);
    assertThat(node.requests()).hasSize(1);
  }

  @Test
  void pageIsNotASnapshot() {
    node.then(200, "application/octet-stream", "<h1>Back soon</h1>");
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    assertThatThrownBy(() -> client.snapshot(out)).isInstanceOf(UnavailableException.class);
    assertThat(out.size()).isZero();
  }
}
