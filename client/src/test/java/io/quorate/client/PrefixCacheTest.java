package io.quorate.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.quorate.client.http.Credentials;
import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Arrays;
import java.util.Collection;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * The live copy, against a node that the test plays step by step. {@code a3} stands for a put of
 * the key a with version 3, and {@code -a3} for such a delete.
 */
@Timeout(60)
final class PrefixCacheTest {
  private final ManualNode node = new ManualNode();
  private QuorateClient client = QuorateClient.connect(node.url());

  /** Each call of the listener: its events, and what the cache has shown meanwhile. */
  private final BlockingQueue<String> calls = new LinkedBlockingQueue<>();

  private int epoch = 1;
  private String incarnation = "1";
  private Socket stream = new Socket();

  PrefixCacheTest() throws IOException {}

  @AfterEach
  void close() throws IOException {
    node.close();
    client.close();
  }

  @Test
  void listenerStartsWithTheKeysAndGetsEachBatchAfterTheChange() throws Exception {
    open(2, "a1", "b2");
    assertThat(calls.remove()).isEqualTo("a1 b2 -> a1 b2");
    send("-a3", "c4");
    send("b5");
    assertThat(calls.take()).isEqualTo("-a3 c4 -> b2 c4");
    assertThat(calls.take()).isEqualTo("b5 -> b5 c4");
  }

  @Test
  void listenerOfAnEmptyCacheIsCalledToo() throws Exception {
    open(0);
    assertThat(calls).containsExactly(" -> ");
  }

  @Test
  void batchBetweenTwoPagesIsNeverHalfVisible() throws Exception {
    var shown = CompletableFuture.supplyAsync(() -> describe(client.cache("")));
    status(2);
    page(2, "'a'", "a1");
    page(4, "null", "z4");
    status(5);
    stream(2);
    send("a3", "z4");
    heartbeat(5);
    assertThat(shown.get()).isEqualTo("a3 z4");
  }

  @Test
  void singlePageIsCurrentBeforeTheWatchHasPassedTheWritesOfOtherKeys() throws Exception {
    var opening = CompletableFuture.supplyAsync(() -> client.cache(""));
    status(1);
    page(1, "null", "a1");
    status(2);
    stream(1);
    await().until(opening.get()::isCurrent);
  }

  @Test
  void keyWhoseDeleteThePageReflectsDoesNotReturn() throws Exception {
    var opening = CompletableFuture.supplyAsync(() -> client.cache(""));
    status(1);
    page(1, "null", "a1");
    status(3);
    stream(1);
    listen(opening.get());
    send("gone2");
    send("-gone3");
    send("b4");
    assertThat(calls.take()).isEqualTo("a1 -> a1");
    assertThat(calls.take()).isEqualTo("b4 -> a1 b4");
  }

  @Test
  void reloadShowsTheOldKeysUntilItIsExactAndThenReportsTheDifferences() throws Exception {
    PrefixCache cache = open(3, "a1", "m2", "old3");
    calls.clear();
    stream.close();
    status(6);
    refuse(410);
    refuse(410);
    status(6);
    page(6, "'m'", "a5", "m2");
    page(8, "null", "z8");
    status(9);
    stream(6);
    assertThat(describe(cache)).isEqualTo("a1 m2 old3");
    assertThat(cache.watch().position()).isEqualTo(new Revision(1, 3));
    assertThat(cache.isCurrent()).isFalse();

    send("a7", "z8");
    heartbeat(9);
    assertThat(calls.take()).isEqualTo("a7 -old9 z8 -> a7 m2 z8");
    await().until(cache::isCurrent);
  }

  @ParameterizedTest
  @CsvSource({"2, 1", "1, wiped"})
  void anotherLeaderMeansAReload(int nextEpoch, String nextIncarnation) throws Exception {
    open(1, "lost1");
    calls.clear();
    epoch = nextEpoch;
    incarnation = nextIncarnation;
    stream.close();
    status(0);
    page(0, "null");
    status(0);
    assertThat(calls.take()).isEqualTo("-lost0 -> ");
  }

  @Test
  void newEpochOnTheStreamMeansAReload() throws Exception {
    open(1, "lost1");
    calls.clear();
    epoch = 2;
    heartbeat(1);
    status(1);
    page(1, "null");
    status(1);
    assertThat(calls.take()).isEqualTo("-lost1 -> ");
  }

  @Test
  void keysAreListedAgainIfTheLeaderChangesMeanwhile() throws Exception {
    var shown = CompletableFuture.supplyAsync(() -> describe(client.cache("")));
    status(1);
    page(1, "null", "lost1");
    epoch = 2;
    status(1);
    page(1, "null", "b1");
    status(1);
    stream(1);
    assertThat(shown.get()).isEqualTo("b1");
  }

  @Test
  void cacheIsStaleFromTheLossOfItsStreamUntilItHasCaughtUpWithALeader() throws Exception {
    PrefixCache cache = open(1, "a1");
    calls.clear();
    await().until(cache::isCurrent);
    stream.close();
    status(3);
    Instant since = cache.staleSince().orElseThrow();
    stream(1);
    send("a2");
    calls.take();
    assertThat(cache.staleSince()).contains(since);

    heartbeat(3);
    await().until(cache::isCurrent);
    cache.close();
    assertThat(cache.staleSince().orElseThrow()).isAfter(since);
  }

  @Test
  void revokedTokenLeavesTheCacheStaleAndReadable() throws Exception {
    PrefixCache cache = open(1, "a1");
    stream.close();
    refuse(401);
    assertThatThrownBy(cache.watch().done()::join).hasCauseInstanceOf(RejectedException.class);
    assertThat(cache.isCurrent()).isFalse();
    assertThat(describe(cache)).isEqualTo("a1");
  }

  @Test
  void cacheWaitsForANewTokenIfItsClientCanGetOne() throws Exception {
    AtomicReference<String> token = new AtomicReference<>("old");
    client.close();
    client =
        QuorateClient.builder(node.url())
            .credentials(Credentials.NONE.withTokenSource(token::get))
            .build();
    PrefixCache cache = open(1, "a1");
    stream.close();
    refuse(401);
    refuse(401);
    assertThat(cache.isCurrent()).isFalse();
    token.set("new");
    status(1);
    stream(1);
    await().until(cache::isCurrent);
  }

  @Test
  void listenerThatThrowsStopsNeitherItselfNorOthers() throws Exception {
    PrefixCache cache = open(0);
    cache.addListener(
        events -> {
          calls.add("throwing");
          throw new AssertionError("listener");
        });
    calls.clear();
    send("a1");
    send("a2");
    await().until(() -> calls.size() == 4);
    assertThat(calls).containsExactly("a1 -> a1", "throwing", "a2 -> a2", "throwing");
  }

  @Test
  void listenerMayWaitForTheClientWhileOthersReadTheCache() throws Exception {
    PrefixCache cache = open(0);
    cache.addListener(events -> events.forEach(event -> client.async().get("k").join()));
    send("a1");
    ManualNode.Pending read = node.next();
    send("a2");
    assertThat(describe(cache)).isEqualTo("a1");
    read.respondAbsent();
    node.next().respondAbsent();
    assertThat(describe(cache)).isEqualTo("a2");
  }

  private PrefixCache open(int version, String... entries) throws Exception {
    var opening = CompletableFuture.supplyAsync(() -> client.cache(""));
    status(version);
    page(version, "null", entries);
    status(version);
    stream(version);
    return listen(opening.get());
  }

  private PrefixCache listen(PrefixCache cache) {
    cache.addListener(
        events ->
            calls.add(
                events.stream().map(PrefixCacheTest::describe).collect(Collectors.joining(" "))
                    + " -> "
                    + describe(cache)));
    return cache;
  }

  private static String describe(PrefixCache cache) {
    Collection<KeyValue> entries = cache.entries().values();
    return entries.stream().map(PrefixCacheTest::describe).collect(Collectors.joining(" "));
  }

  private static String describe(Event event) {
    return (event.type() == Event.Type.PUT ? "" : "-") + describe(event.entry());
  }

  private static String describe(KeyValue entry) {
    return entry.key() + entry.revision().version();
  }

  private ManualNode.Pending expect(String target) throws InterruptedException {
    ManualNode.Pending request = node.next();
    assertThat(request.line()).contains(target);
    return request;
  }

  private void status(int lastVersion) throws Exception {
    String json =
        "{'role':'leader','epoch':"
            + epoch
            + ",'incarnation':'"
            + incarnation
            + "','last_version':"
            + lastVersion
            + "}";
    expect("/v1/status?leader=true").respond(200, ManualNode.KEEP_ALIVE, json);
  }

  private void page(int version, String next, String... entries) throws Exception {
    String keys =
        Arrays.stream(entries).map(entry -> json(entry, false)).collect(Collectors.joining(","));
    String json = "{'keys':[" + keys + "],'next':" + next + ",'revision':'" + id(version) + "'}";
    expect("/v1/kv?").respond(200, ManualNode.KEEP_ALIVE, json);
  }

  private void refuse(int status) throws Exception {
    node.next().respond(status, ManualNode.KEEP_ALIVE, "{'status':" + status + ",'detail':'no'}");
  }

  private void stream(int after) throws Exception {
    ManualNode.Pending request = expect("/v1/watch?");
    assertThat(request.headers()).containsEntry("Last-Event-ID", id(after));
    stream = request.connection();
    write("HTTP/1.1 200 \r\ncontent-type: text/event-stream\r\nconnection: close\r\n\r\n");
    heartbeat(after);
  }

  private void heartbeat(int version) throws IOException {
    write(": nothing new\nid: " + id(version) + "\n\n");
  }

  private void send(String... batch) throws IOException {
    for (int i = 0; i < batch.length; i++) {
      String type = batch[i].startsWith("-") ? "delete" : "put";
      write("event: " + type + "\ndata: " + json(batch[i], i < batch.length - 1) + "\n\n");
    }
  }

  private void write(String text) throws IOException {
    stream.getOutputStream().write(text.replace('\'', '"').getBytes(StandardCharsets.UTF_8));
  }

  private String id(int version) {
    return epoch + "." + version;
  }

  private String json(String entry, boolean more) {
    return entry.replaceFirst(
        "-?([a-z]+)([0-9]+)",
        "{'key':'$1','value':'','epoch':" + epoch + ",'version':$2,'more':" + more + "}");
  }
}
