package io.quorate.http.wire;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.quorate.access.Credentials;
import io.quorate.core.data.Attributes;
import io.quorate.core.data.Key;
import io.quorate.core.data.Mutation;
import io.quorate.http.HttpServer;
import io.quorate.http.TestFollower;
import io.quorate.http.TestLeader;
import io.quorate.http.Wire;
import io.quorate.http.exchange.Caller;
import io.quorate.http.exchange.FastPathRequest;
import io.quorate.http.exchange.HttpOptions;
import io.quorate.http.request.FastPathDecoder;
import io.quorate.http.request.RequestDecoder;
import io.quorate.http.watch.EventEncoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** The bytes of responses, and in how many buffers they are written. */
@SuppressWarnings("StringConcatToTextBlock") // line ends are the point
final class ResponseBytesTest {

  private static final String DATE =
      "date: [A-Z][a-z]{2}, \\d\\d [A-Z][a-z]{2} \\d{4} \\d\\d:\\d\\d:\\d\\d GMT\r\n";

  /** How a head ends if the connection stays open, and if it is closed. */
  private static final String KEEP_ALIVE_HEADERS =
      "date\r\ncache-control: no-store\r\nconnection: keep-alive\r\nkeep-alive: timeout=54\r\n\r\n";

  private static final String CLOSE_HEADERS =
      "date\r\ncache-control: no-store\r\nconnection: close\r\n\r\n";

  private final TestLeader leader = new TestLeader(1);
  private final Wire wire = new Wire(leader);

  private String received() {
    String all = new String(wire.received(), StandardCharsets.ISO_8859_1);
    return all.replaceAll(DATE, "date\r\n");
  }

  @Test
  void responsesToPutAndGetHaveExactlyTheseBytes() {
    wire.send(Wire.request("PUT", "/v1/kv/k", "value"));
    assertThat(received())
        .isEqualTo(
            "HTTP/1.1 200 OK\r\ncontent-type: application/json\r\netag: \"1.1\"\r\n"
                + "content-length: 55\r\n"
                + KEEP_ALIVE_HEADERS
                + "{\"key\":\"k\",\"version\":1,\"epoch\":1,\"acks\":1,\"required\":1}");
    String get =
        "HTTP/1.1 200 OK\r\ncontent-type: application/octet-stream\r\netag: \"1.1\"\r\n"
            + "vary: accept\r\nx-content-type-options: nosniff\r\ncontent-length: 5\r\n";
    wire.send(Wire.request("GET", "/v1/kv/k", ""));
    assertThat(received()).isEqualTo(get + KEEP_ALIVE_HEADERS + "value");
    wire.send(Wire.request("HEAD", "/v1/kv/k", ""));
    assertThat(received()).isEqualTo(get + KEEP_ALIVE_HEADERS);
    wire.send("GET /v1/kv/k HTTP/1.0\r\nConnection: keep-alive\r\n\r\n");
    assertThat(received()).isEqualTo(get + KEEP_ALIVE_HEADERS + "value");
    wire.send(Wire.request("GET", "/v1/kv/k", "", "Connection: close"));
    assertThat(received()).isEqualTo(get + CLOSE_HEADERS + "value");
  }

  @Test
  void responseToANodeOmitsCacheAndConnectionFields() {
    Wire link = new Wire(new TestFollower());
    link.send(Wire.request("POST", "/v1/replication/append", "x"));
    String response = new String(link.received(), StandardCharsets.ISO_8859_1);
    assertThat(response)
        .startsWith("HTTP/1.1 200 OK")
        .doesNotContain("connection", "cache-control");
  }

  @Test
  void keepAliveFieldGivesWholeSecondsOrIsOmitted() {
    assertThat(keepAliveFieldFor(10_000)).isEqualTo("timeout=9");
    assertThat(keepAliveFieldFor(1_000)).isEqualTo("timeout=1");
    assertThat(keepAliveFieldFor(999)).isEmpty();
  }

  private String keepAliveFieldFor(int millis) {
    HttpOptions.Timeouts defaults = HttpOptions.DEFAULT.timeouts();
    HttpOptions options =
        HttpOptions.DEFAULT.with(
            new HttpOptions.Timeouts(
                TimeUnit.MILLISECONDS.toNanos(millis),
                defaults.headNanos(),
                defaults.bodyNanos(),
                defaults.responseNanos()));
    return new Wire(leader, options).call("GET", "/livez").header("Keep-Alive");
  }

  @Test
  void responseToHeadAllocatesNoBufferForTheBody() {
    wire.send(Wire.request("PUT", "/v1/kv/k", "v".repeat(100_000)));
    wire.received();
    wire.send(Wire.request("HEAD", "/v1/kv/k", ""));
    ByteBuf response = Objects.requireNonNull(wire.channel.readOutbound());
    assertThat(response.capacity()).isLessThan(4_096);
    response.release();
  }

  @Test
  void problemsHaveExactlyTheseBytes() {
    wire.send(Wire.request("GET", "/v1/kv/k", ""));
    assertThat(received())
        .isEqualTo(
            "HTTP/1.1 404 Not Found\r\ncontent-type: application/problem+json\r\n"
                + "vary: accept\r\ncontent-length: 130\r\n"
                + KEEP_ALIVE_HEADERS
                + "{\"type\":\"about:blank\",\"title\":\"Not Found\",\"status\":404,"
                + "\"code\":\"no_such_key\","
                + "\"detail\":\"this node has no such key\",\"revision\":\"1.0\"}");
    wire.send(
        "PUT /v1/kv/k HTTP/1.1\r\nHost: a\r\nExpect: 100-continue\r\nContent-Length: 1\r\n\r\n");
    assertThat(received()).isEqualTo("HTTP/1.1 100 Continue\r\n\r\n");
  }

  @Test
  void keyIsEscapedInJson() {
    assertThat(wire.put("/v1/kv/a%22%5c%0A%C3%A9", "v").body())
        .isEqualTo(
            "{\"key\":\"a\\\"\\\\\\né\",\"version\":1,\"epoch\":1,\"acks\":1,\"required\":1}"
                .getBytes(StandardCharsets.UTF_8));
  }

  /**
   * Python's splitlines treats these characters as line ends, and so do clients that read events
   * with it.
   */
  @Test
  void jsonStaysOnOneLineForEveryClient() {
    String text = "a\u0085b\u2028c\u2029d\u00c5\u2030";
    String escaped = "a\\u0085b\\u2028c\\u2029d\u00c5\u2030";
    String key = "/v1/kv/" + URLEncoder.encode(text, StandardCharsets.UTF_8);
    String utf8 = new String(text.getBytes(StandardCharsets.UTF_8), StandardCharsets.ISO_8859_1);
    assertThat(wire.put(key, utf8).text()).contains("\"key\":\"" + escaped + '"');
    assertThat(wire.call("GET", key, "Accept: application/json").text())
        .contains("\"key\":\"" + escaped + "\",\"value\":\"" + escaped + '"');
    assertThat(wire.call("GET", "/v1/kv").text()).contains(escaped);
    byte[] value = text.getBytes(StandardCharsets.UTF_8);
    Mutation event = new Mutation(Key.of("k"), value, 1, 1, Attributes.NONE);
    assertThat(new String(EventEncoder.of(event), StandardCharsets.UTF_8))
        .contains("\"value\":\"" + escaped + '"');
  }

  @Test
  void responsesToABurstAreWrittenInOneBuffer() {
    wire.send(
        Wire.request("PUT", "/v1/kv/k", "value")
            + Wire.request("GET", "/v1/kv/k", "").repeat(20)
            + Wire.request("GET", "/livez", ""));
    assertThat(wire.channel.outboundMessages()).hasSize(1);
    assertThat(wire.responses()).hasSize(22);
  }

  @Test
  void responsesCompletedInOneLoopIterationAreWrittenInOneBuffer() {
    leader.holding();
    wire.send(Wire.request("PUT", "/v1/kv/k", "v").repeat(5));
    for (int version = 1; version <= 5; version++) {
      leader.deliver(0, version);
    }
    wire.runTasks();
    assertThat(wire.channel.outboundMessages()).hasSize(1);
    assertThat(wire.responses()).hasSize(5);
  }

  @Test
  void longValueIsSentWithoutCopying() {
    wire.put("/v1/kv/k", "v".repeat(100_000));
    wire.send(Wire.request("GET", "/v1/kv/k", ""));
    assertThat(wire.channel.outboundMessages()).hasSize(2);
    assertThat(wire.response().body()).hasSize(100_000);
  }

  @Test
  void completedResponseIsSentBeforeABrokenConnectionCloses() {
    wire.send(Wire.request("PUT", "/v1/kv/k", "v"));
    assertThat(wire.response().status()).isEqualTo(200);
    wire.channel.pipeline().context(RequestDecoder.class).fireChannelRead(plainGet());
    wire.channel.pipeline().fireExceptionCaught(new IllegalStateException("planted"));
    assertThat(wire.response().text()).isEqualTo("v");
    assertThat(wire.isOpen()).isFalse();
  }

  private FastPathRequest plainGet() {
    FastPathRequest get =
        FastPathDecoder.of(HttpServer.routes(leader, HttpOptions.DEFAULT), HttpOptions.DEFAULT)
            .read(
                Unpooled.copiedBuffer(
                    Wire.request("GET", "/v1/kv/k", ""), StandardCharsets.ISO_8859_1),
                new Caller(Credentials.UNSECURED, null, null));
    return Objects.requireNonNull(get);
  }
}
