package io.quorate.http.request;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.handler.codec.http.HttpMethod;
import io.quorate.access.Credentials;
import io.quorate.http.HttpServer;
import io.quorate.http.TestFollower;
import io.quorate.http.TestLeader;
import io.quorate.http.TestOptions;
import io.quorate.http.exchange.Caller;
import io.quorate.http.exchange.FastPathRequest;
import io.quorate.http.exchange.HttpOptions;
import io.quorate.http.exchange.HttpOptions.Bodies;
import io.quorate.http.exchange.HttpOptions.Heads;
import io.quorate.http.exchange.Route;
import io.quorate.http.exchange.Routes;
import io.quorate.memory.MemoryAccount;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Which requests take the fast path. */
@SuppressWarnings("StringConcatToTextBlock") // line ends are the point
final class FastPathDecoderTest {

  private static final HttpOptions OPTIONS = TestOptions.withBodies(1000, 1000);
  private static final Caller CALLER = new Caller(Credentials.UNSECURED, null, null);

  private final FastPathDecoder ofLeader = of(HttpServer.routes(new TestLeader(1), OPTIONS));

  private static FastPathDecoder of(Routes routes) {
    return FastPathDecoder.of(routes, OPTIONS);
  }

  private static ByteBuf buffer(String bytes) {
    return Unpooled.copiedBuffer(bytes, StandardCharsets.ISO_8859_1);
  }

  private static FastPathRequest parse(FastPathDecoder by, ByteBuf in) {
    return Objects.requireNonNull(by.read(in, CALLER));
  }

  private static String target(FastPathRequest complete) {
    return complete.request().target();
  }

  @Test
  void keyRequestsAreReadToTheirLastByte() {
    String put =
        "PUT /v1/kv/a/b~1:2@c?w=all&timeout=2s HTTP/1.1\r\nhOST: [::1]:80\r\n"
            + "User-Agent: a (b; \"c\")\r\nAccept:   */*\r\ncontent-type: a/b\r\nAccept-Encoding:\r\n"
            + "connection: Keep-Alive\r\nContent-Length: 5\r\n\r\nvalue";
    ByteBuf in = buffer(put + "GET /v1/kv/k HTTP/1.1\r\nHost: a\r\n\r\n" + "rest");
    FastPathRequest first = parse(ofLeader, in);
    assertThat(first.request().method()).isEqualTo(HttpMethod.PUT);
    assertThat(first.request().subpath()).isEqualTo("a/b~1:2@c");
    assertThat(first.body()).asString().isEqualTo("value");
    assertThat(target(first)).isEqualTo("/v1/kv/a/b~1:2@c?w=all&timeout=2s");

    FastPathRequest second = parse(ofLeader, in);
    assertThat(target(second)).isEqualTo("/v1/kv/k");
    assertThat(in.toString(StandardCharsets.ISO_8859_1)).isEqualTo("rest");
  }

  @ParameterizedTest
  @ValueSource(strings = {"application/json", "application/json;if=expiring"})
  void readOfTheJavaClientTakesTheFastPath(String accept) {
    String target = "/v1/kv/a%2Fb?consistency=confirmed&timeout=2000ms";
    FastPathRequest read =
        parse(
            ofLeader,
            buffer("GET " + target + " HTTP/1.1\r\nHost: a\r\nAccept: " + accept + "\r\n\r\n"));
    assertThat(target(read)).isEqualTo(target);
    assertThat(read.request().headers().getAll("Accept")).containsExactly(accept);
    assertThat(parse(ofLeader, buffer(get(target))).request().headers()).isEmpty();
  }

  @Test
  void forwardedRequestTakesTheFastPath() {
    String line = "GET /v1/kv/k HTTP/1.1\r\nHost: a\r\n";
    String forwarded =
        "via: 1.1 quorate\r\nquorate-forwarded: 192.0.2.7 abc\r\nconnection: quorate-progress\r\n";
    assertThat(parse(ofLeader, buffer(line + forwarded + "\r\n")).request().isForwarded()).isTrue();
    assertThat(parse(ofLeader, buffer(line + "\r\n")).request().isForwarded()).isFalse();
    assertThat(ofLeader.read(buffer(line + forwarded + forwarded + "\r\n"), CALLER)).isNull();
    assertThat(ofLeader.read(buffer(line + "Via: 1.1 proxy\r\n\r\n"), CALLER)).isNull();
  }

  @Test
  void batchTakesTheFastPathWithItsQuery() {
    FastPathRequest batch =
        parse(
            ofLeader,
            buffer("POST /v1/batch?w=1 HTTP/1.1\r\nHost: a\r\nContent-Length: 2\r\n\r\n[]"));
    assertThat(batch.request().query().text()).isEqualTo("w=1");
    assertThat(batch.request().route()).isEqualTo(Route.BATCH);
  }

  @Test
  void singleSequenceTakesTheFastPathAndBelongsToItsRequestOnly() {
    String line = "DELETE /v1/kv/k HTTP/1.1\r\nHost: a\r\n";
    String sequence = "client=" + "a".repeat(32) + " slot=1 seq=2 time=3";
    String field = "Idempotency-Key: " + sequence + "\r\n";
    assertThat(parse(ofLeader, buffer(line + field + "\r\n")).request().sequence())
        .hasToString(sequence);
    assertThat(parse(ofLeader, buffer(line + "\r\n")).request().sequence()).isNull();
    assertThat(ofLeader.read(buffer(line + field + field + "\r\n"), CALLER)).isNull();
    assertThat(ofLeader.read(buffer(line + "Idempotency-Key: opaque\r\n\r\n"), CALLER)).isNull();
  }

  @Test
  void appendFromALeaderTakesTheFastPath() {
    FastPathDecoder ofFollower = of(HttpServer.routes(new TestFollower(), OPTIONS));
    ByteBuf in =
        buffer(
            "POST /v1/replication/append HTTP/1.1\r\nhost: f:80\r\n"
                + "content-type: application/octet-stream\r\ncontent-length: 3\r\n\r\nabc");
    FastPathRequest append = parse(ofFollower, in);
    assertThat(target(append)).isEqualTo("/v1/replication/append");
    assertThat(append.request().route()).isEqualTo(Route.REPLICATION);
    assertThat(in.isReadable()).isFalse();
  }

  @Test
  void longHeadIsAcceptedUpToItsLimit() {
    String agent = "x".repeat(1500);
    ByteBuf in = buffer("GET /v1/kv/k HTTP/1.1\r\nHost: a\r\nUser-Agent: " + agent + "\r\n\r\n");
    assertThat(ofLeader.read(in, CALLER)).isNotNull();
    HttpOptions small =
        HttpOptions.DEFAULT
            .with(Bodies.DEFAULT.withMaxValueBytes(10).withMaxReplicationBytes(10))
            .with(Heads.DEFAULT.withMaxInitialLineBytes(1000));
    FastPathDecoder limited =
        FastPathDecoder.of(HttpServer.routes(new TestLeader(1), small), small);
    assertThat(limited.read(in.readerIndex(0), CALLER)).isNull();
  }

  @Test
  void keyIsAcceptedUpToItsLargestSize() {
    assertThat(ofLeader.read(buffer(get("/v1/kv/" + "k".repeat(512))), CALLER)).isNotNull();
    assertThat(ofLeader.read(buffer(get("/v1/kv/" + "k".repeat(513))), CALLER)).isNull();
  }

  private static String get(String target) {
    return "GET " + target + " HTTP/1.1\r\nHost: a\r\n\r\n";
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "GET /v1/kv/ HTTP/1.1\r\nHost: a\r\n\r\n",
        "GET /V1/KV/k HTTP/1.1\r\nHost: a\r\n\r\n",
        "get /v1/kv/k HTTP/1.1\r\nHost: a\r\n\r\n",
        "GET  /v1/kv/k HTTP/1.1\r\nHost: a\r\n\r\n",
        "GET /v1/kv/k  HTTP/1.1\r\nHost: a\r\n\r\n",
        "GET /v1/kv/k? HTTP/1.1\r\nHost: a\r\n\r\n",
        "GET /v1/kv/k?a=%41 HTTP/1.1\r\nHost: a\r\n\r\n",
        "GET /v1/kv/a|b HTTP/1.1\r\nHost: a\r\n\r\n",
        "GET /v1/kv/k#f HTTP/1.1\r\nHost: a\r\n\r\n",
        "GET /v1/kv/\u00e9 HTTP/1.1\r\nHost: a\r\n\r\n",
        "GET /v1/kv/k HTTP/1.0\r\nHost: a\r\n\r\n",
        "GET /v1/kv/k HTTP/1.1\nHost: a\n\n",
        "GET /v1/kv/k HTTP/1.1\r\n\r\n",
        "GET /v1/kv/k HTTP/1.1\r\nHost: a\r\nHost: a\r\n\r\n",
        "GET /v1/kv/k HTTP/1.1\r\nHost: \r\n\r\n",
        "GET /v1/kv/k HTTP/1.1\r\nHost: a b\r\n\r\n",
        "GET /v1/kv/k HTTP/1.1\r\nHost: a:b\r\n\r\n",
        "GET /v1/kv/k HTTP/1.1\r\nHost: a:80:80\r\n\r\n",
        "GET /v1/kv/k HTTP/1.1\r\nHost: [::1\r\n\r\n",
        "GET /v1/kv/k HTTP/1.1\r\nHost: [zz]\r\n\r\n",
        "GET /v1/kv/k HTTP/1.1\r\nHost: a%\r\n\r\n",
        "GET /v1/kv/k HTTP/1.1\r\nHost : a\r\n\r\n",
        "GET /v1/kv/k HTTP/1.1\r\n Host: a\r\n\r\n",
        "GET /v1/kv/k HTTP/1.1\r\nHost: a\r\n\r",
        "GET /v1/kv/k HTTP/1.1\r\nHost: a\r\nAccept: application/json;q=0\r\n\r\n",
        "GET /v1/kv/k HTTP/1.1\r\nHost: a\r\nAccept: application/json\r\nAccept: */*\r\n\r\n",
        "GET /v1/kv/k HTTP/1.1\r\nHost: a\r\nConnection: close\r\n\r\n",
        "GET /v1/kv/k HTTP/1.1\r\nHost: a\r\nConnection: keep-alive, close\r\n\r\n",
        "GET /v1/kv/k HTTP/1.1\r\nHost: a\r\nContent-Length: 0\r\n\r\n",
        "GET /v1/kv/k HTTP/1.1\r\nHost: a\r\nIf-None-Match: *\r\n\r\n",
        "GET /v1/kv/k HTTP/1.1\r\nHost: a\r\nX-Other: 1\r\n\r\n",
        "GET /v1/kv/k HTTP/1.1\r\nHost: a\r\nUser-Agent: a\tb\r\n\r\n",
        "GET /v1/kv/k HTTP/1.1\r\nHost: a\r\nUser-Agent: a\rb\r\n\r\n",
        "GET /v1/kv/k HTTP/1.1\r\nHost: a\r\nUser-Agent: a\r\n b\r\n\r\n",
        "GET /v1/kv/k HTTP/1.1\r\nHost: a\r\nUser\u001aAgent: a\r\n\r\n",
        "GET /livez HTTP/1.1\r\nHost: a\r\n\r\n",
        "PUT /v1/kv/k HTTP/1.1\r\nHost: a\r\n\r\n",
        "PUT /v1/kv/k HTTP/1.1\r\nHost: a\r\nContent-Length: \r\n\r\n",
        "PUT /v1/kv/k HTTP/1.1\r\nHost: a\r\nContent-Length: -1\r\n\r\nv",
        "PUT /v1/kv/k HTTP/1.1\r\nHost: a\r\nContent-Length: +1\r\n\r\nv",
        "PUT /v1/kv/k HTTP/1.1\r\nHost: a\r\nContent-Length: 1 \r\n\r\nv",
        "PUT /v1/kv/k HTTP/1.1\r\nHost: a\r\nContent-Length: 1,1\r\n\r\nv",
        "PUT /v1/kv/k HTTP/1.1\r\nHost: a\r\nContent-Length: 4294967297\r\n\r\nv",
        "PUT /v1/kv/k HTTP/1.1\r\nHost: a\r\nContent-Length: 1\r\nContent-Length: 1\r\n\r\nv",
        "PUT /v1/kv/k HTTP/1.1\r\nHost: a\r\nContent-Length: 2\r\n\r\nv",
        "PUT /v1/kv/k HTTP/1.1\r\nHost: a\r\nContent-Length: 1\r\nExpect: 100-continue\r\n\r\nv",
        "PUT /v1/kv/k HTTP/1.1\r\nHost: a\r\nTransfer-Encoding: chunked\r\n\r\n0\r\n\r\n",
        "POST /v1/replication/other HTTP/1.1\r\nHost: a\r\nContent-Length: 1\r\n\r\nv",
        "POST /v1/kv/k HTTP/1.1\r\nHost: a\r\nContent-Length: 1\r\n\r\nv",
        "\r\nGET /v1/kv/k HTTP/1.1\r\nHost: a\r\n\r\n",
      })
  void otherRequestsAreLeftUnread(String request) {
    ByteBuf in = buffer(request);
    assertThat(ofLeader.read(in, CALLER)).isNull();
    assertThat(in.readerIndex()).isZero();
  }

  @Test
  void bodyBeyondItsLimitOrTheBudgetIsLeftUnread() {
    String head = "PUT /v1/kv/k HTTP/1.1\r\nHost: a\r\nContent-Length: ";
    assertThat(ofLeader.read(buffer(head + "1000\r\n\r\n" + "v".repeat(1000)), CALLER)).isNotNull();
    assertThat(ofLeader.read(buffer(head + "1001\r\n\r\n" + "v".repeat(1001)), CALLER)).isNull();
    Routes routes = HttpServer.routes(new TestLeader(1), OPTIONS);
    MemoryAccount budget = Objects.requireNonNull(routes.match(Route.PUT_KEY).budget());
    assertThat(budget.reserve((16 << 10) - 999)).isTrue();
    assertThat(of(routes).read(buffer(head + "1000\r\n\r\n" + "v".repeat(1000)), CALLER)).isNull();
    assertThat(of(routes).read(buffer(head + "999\r\n\r\n" + "v".repeat(999)), CALLER)).isNotNull();
  }
}
