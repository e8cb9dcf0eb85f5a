package io.quorate.http.watch;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.Unpooled;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import io.quorate.core.data.Attributes;
import io.quorate.core.data.Key;
import io.quorate.core.data.Mutation;
import io.quorate.core.data.Revision;
import io.quorate.error.ErrorCode;
import io.quorate.http.HttpChannelInitializer;
import io.quorate.http.ReceivedResponse;
import io.quorate.http.TestFollower;
import io.quorate.http.TestLeader;
import io.quorate.http.Wire;
import io.quorate.http.exchange.ConnectionActivity;
import io.quorate.http.exchange.HttpOptions;
import io.quorate.memory.MemoryAccount;
import io.quorate.replication.api.StreamAbortedException;
import io.quorate.replication.api.WatchPart;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class WatchActionTest {

  private static final String WATCH = "/v1/watch?prefix=a&from=3.17";
  private static final Attributes EXPIRY = new Attributes(1, 0, true, 0, null, false);

  private final TestLeader leader = new TestLeader(1);
  private final HttpOptions options =
      HttpOptions.DEFAULT.with(new HttpOptions.Watching(1, 7_000_000_000L));
  private final Wire wire = new Wire(leader, options);

  private static WatchPart expired() {
    Mutation event = new Mutation(Key.of("a"), null, 3, 17, EXPIRY);
    return new WatchPart.Events(Unpooled.wrappedBuffer(EventEncoder.of(event)));
  }

  /** The content of all received chunks, without their framing. */
  private String received() {
    return new String(wire.received(), ISO_8859_1);
  }

  @Test
  void watchReceivesEventsAndExpiriesMarkedAsSuch() {
    wire.send(Wire.request("GET", WATCH, ""));
    assertThat(leader.node.watches).containsExactly("3.16 a 7000000000");
    assertThat(received())
        .contains("content-type: text/event-stream", ": watching after 3.16\nid: 3.16\n\n");
    leader.node.watch.emit(expired());
    assertThat(received())
        .contains(
            """
            id: 3.17
            event: delete
            data: {"key":"a","version":17,"epoch":3,"expired":true}

            """);
    leader.node.watch.emit(
        new WatchPart.Alive(new Revision(3, 17), "held back by 3.18, 1 of 2 followers"));
    assertThat(received())
        .contains(": held back by 3.18, 1 of 2 followers\nid: 3.17\ncode: held_back\n\n");
  }

  @Test
  void eventSourceGetsEachNewPositionWithData() {
    wire.send(Wire.request("GET", WATCH, "", "Accept: text/event-stream"));
    assertThat(received()).contains(": watching after 3.16\nid: 3.16\n\n");
    leader.node.watch.emit(new WatchPart.Alive(new Revision(3, 16), null));
    assertThat(received()).contains(": nothing new\nid: 3.16\n\n");
    leader.node.watch.emit(new WatchPart.Alive(new Revision(3, 20), null));
    assertThat(received()).contains("id: 3.20\nevent:position\ndata:{\"resume\":\"3.20\"}\n\n");
  }

  @Test
  void eventSourceGetsTheStartOfNewWritesWithData() {
    wire.send(Wire.request("GET", "/v1/watch", "", "Accept: text/event-stream"));
    assertThat(received()).contains("\nevent:position\ndata:{").doesNotContain("data: ");
  }

  @ParameterizedTest
  @ValueSource(strings = {"1", "01.1", "1.01", "0.00"})
  void malformedRevisionIsRefused(String text) {
    ReceivedResponse from = wire.call("GET", "/v1/watch?from=" + text);
    assertThat(from.status()).isEqualTo(400);
    assertThat(from.text()).contains("from=" + text + ": from takes a revision");
    ReceivedResponse last = wire.call("GET", WATCH, "Last-Event-ID: " + text);
    assertThat(last.status()).isEqualTo(400);
    assertThat(last.text()).contains("Last-Event-ID: " + text + ": Last-Event-ID takes a revision");
    assertThat(leader.node.watches).isEmpty();
  }

  @Test
  void cutEndsTheWatchAndItsConnection() {
    wire.send(Wire.request("GET", WATCH, "") + Wire.request("GET", "/livez", ""));
    leader.node.watch.emit(
        new WatchPart.Cut(new Revision(3, 16), ErrorCode.SLOW_READER, "too slow"));
    assertThat(received())
        .contains(
            "id: 3.16\nevent: cut\ndata: {\"resume\":\"3.16\",\"reason\":\"too slow\",\"code\":\"slow_reader\"}\n\n")
        .endsWith("\r\n0\r\n\r\n")
        .containsOnlyOnce("HTTP/1.1");
    assertThat(wire.isOpen()).isFalse();
    assertThat(leader.node.watch.closes).isOne();
    assertThat(leader.node.watch.nextCalls).isOne();
  }

  @Test
  void incompleteEventClosesTheConnectionWithoutTheLastChunk() {
    wire.send(Wire.request("GET", WATCH, ""));
    leader.node.watch.emit(new WatchPart.Events(Unpooled.wrappedBuffer(new byte[] {'i', 'd'})));
    leader.node.watch.fail(new StreamAbortedException("gone"));
    assertThat(received()).endsWith("\r\n2\r\nid\r\n");
    assertThat(wire.isOpen()).isFalse();
    assertThat(leader.node.watch.closes).isOne();
  }

  @Test
  void stoppingNodeEndsTheWatch() {
    wire.send(Wire.request("GET", WATCH, ""));
    HttpChannelInitializer.stop(wire.channel);
    assertThat(received())
        .contains(
            "{\"resume\":\"3.17\",\"reason\":\"this node is stopping\",\"code\":\"stopping\"}")
        .endsWith("\r\n0\r\n\r\n");
    assertThat(wire.isOpen()).isFalse();
  }

  @Test
  void disconnectedClientFreesItsSlot() {
    wire.send(Wire.request("GET", WATCH, ""));
    Wire second = wire.another();
    second.send(Wire.request("GET", WATCH, ""));
    assertThat(second.received()).isEmpty();
    wire.channel.close();
    wire.runTasks();
    assertThat(leader.node.watch.closes).isOne();
    assertThat(new String(second.received(), ISO_8859_1)).startsWith("HTTP/1.1 200 OK");
  }

  @Test
  void halfClosedClientKeepsWatchingUntilItsSlotIsNeeded() {
    wire.send(Wire.request("GET", WATCH, ""));
    wire.channel.pipeline().fireUserEventTriggered(ChannelInputShutdownEvent.INSTANCE);
    leader.node.watch.emit(expired());
    assertThat(received()).contains("id: 3.17\n");
    assertThat(wire.isOpen()).isTrue();
    Wire second = wire.another().send(Wire.request("GET", WATCH, ""));
    assertThat(received())
        .contains("event: cut\n", "another client needs the watch slot", "too_many_watches");
    assertThat(wire.isOpen()).isFalse();
    assertThat(new String(second.received(), ISO_8859_1)).startsWith("HTTP/1.1 200 OK");
    Wire third = wire.another().send(Wire.request("GET", WATCH, ""));
    assertThat(third.received()).isEmpty();
    assertThat(second.isOpen()).isTrue();
  }

  @Test
  void watchFromAnEvictedRevisionGetsTheOldestAvailableOne() {
    ReceivedResponse gone = new Wire(new TestFollower(), options).call("GET", WATCH);
    assertThat(gone.status()).isEqualTo(410);
    assertThat(gone.text()).contains("\"oldest\":\"2.7\"", "from=2.7");
  }

  @Test
  void http10ClientGetsEventsWithoutChunks() {
    wire.send("GET " + WATCH + " HTTP/1.0\r\n\r\n");
    assertThat(received())
        .doesNotContain("transfer-encoding")
        .endsWith("\r\n\r\n: watching after 3.16\nid: 3.16\n\n");
    leader.node.watch.emit(expired());
    assertThat(received()).startsWith("id: 3.17\n").endsWith("}\n\n");
    HttpChannelInitializer.stop(wire.channel);
    assertThat(received()).startsWith("id: 3.17\nevent: cut\n").endsWith("}\n\n");
    assertThat(wire.isOpen()).isFalse();
  }

  @Test
  void headerFieldsDisableProxyBufferingAndDeclareUtf8() {
    ReceivedResponse head = wire.call("HEAD", WATCH);
    assertThat(head.header("Content-Type")).isEqualTo("text/event-stream; charset=utf-8");
    assertThat(head.header("X-Accel-Buffering")).isEqualTo("no");
    assertThat(head.header("Cache-Control")).isEqualTo("no-store");
  }

  @Test
  void dryRunReportsTheStartAndKeepsNoPermit() {
    for (int run = 0; run < 2; run++) {
      assertThat(wire.callWithBody("POST", "/v1/watch?dry_run=true", "{\"keys\":[\"a\"]}").text())
          .contains("{\"after\":\"3.16\"}");
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "[]",
        "{}",
        "{'keys':'a'}",
        "{'keys':['']}",
        "{'keys':[1]}",
        "{'keys':[['a']]}",
        "{'keys':['\\ud800']}",
        "{'key':['a']}",
        "{'keys':['a'",
        "{'keys':['a']}{}"
      })
  void invalidListOfKeysIsRefused(String body) {
    assertThat(wire.callWithBody("POST", "/v1/watch", body.replace('\'', '"')).status())
        .isEqualTo(400);
  }

  @Test
  void listsOfKeysAreLimitedSinglyAndTogether() {
    String body = "{\"keys\":[" + "\"a\",".repeat(WatchedKeysParser.MAX_ITEMS) + "\"a\"]}";
    assertThat(wire.callWithBody("POST", "/v1/watch", body).text()).contains("up to 16384 keys");

    WatchLimiter limiter = new WatchLimiter(2, MemoryAccount.withLimit(100));
    ConnectionActivity connection = new ConnectionActivity();
    WatchLimiter.Permit first = limiter.acquire().toCompletableFuture().join().orElseThrow();
    WatchLimiter.Permit second = limiter.acquire().toCompletableFuture().join().orElseThrow();
    assertThat(first.reserve(60, connection)).isTrue();
    assertThat(second.reserve(60, connection)).isFalse();
    first.release();
    assertThat(second.reserve(60, connection)).isTrue();
  }
}
