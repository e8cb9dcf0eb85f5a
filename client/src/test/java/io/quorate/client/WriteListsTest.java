package io.quorate.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.quorate.client.ManualNode.Pending;
import io.quorate.client.http.Threads;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.FutureTask;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Writes that travel in one list keep their own outcomes. */
@Timeout(60)
final class WriteListsTest {
  private static final String REFUSAL = "'detail':'refused','outcome':'not_applied'}";

  private final ManualNode node;
  private final QuorateClient client;
  private final AsyncClient async;
  private final List<CallReport> reports = new CopyOnWriteArrayList<>();

  WriteListsTest() throws IOException {
    node = new ManualNode();
    ClientListener listener =
        new ClientListener() {
          @Override
          public void onCall(CallReport call) {
            reports.add(call);
          }
        };
    client = QuorateClient.builder(node.url()).listener(listener).build();
    async = client.async();
  }

  @AfterEach
  void close() throws IOException {
    node.close(); // first, because the client would wait for its requests in flight
    client.close();
  }

  /** Makes the calls behind a batch of their keys, so that all of them start when that ends. */
  private <T> T together(Supplier<T> calls) throws Exception {
    async.batch(Stream.of("a", "b", "c").map(Operation::delete).toList(), Quorum.DEFAULT);
    Pending gate = node.next();
    T result = calls.get();
    // The loop takes calls in order, so it has all of them once this read is sent.
    async.get("a");
    node.next().respondAbsent();
    gate.confirm();
    return result;
  }

  private List<CompletableFuture<WriteResult>> puts(String... keys) throws Exception {
    return together(() -> Stream.of(keys).map(key -> async.put(key, "v")).toList());
  }

  private Pending nextList() throws InterruptedException {
    Pending list = node.next();
    assertThat(list.line()).startsWith("POST /v1/writes?");
    return list;
  }

  private static void confirm(Pending list, String versions, String sums) throws IOException {
    String lists = ",'versions':[" + versions + "],'sums':[" + sums + "]}";
    list.respond(200, ManualNode.KEEP_ALIVE, FakeNode.WRITTEN.replace("}", lists));
  }

  private static long version(CompletableFuture<WriteResult> write) {
    return write.join().revision().version();
  }

  @Test
  void writesOfOneKeyShareAListAndGetTheirOwnRevisions() throws Exception {
    var puts = puts("a", "a", "a");
    confirm(nextList(), "5,6,7", "");
    assertThat(puts).extracting(WriteListsTest::version).containsExactly(5L, 6L, 7L);
  }

  @Test
  void incrementsGetTheirOwnSums() throws Exception {
    var sums =
        together(
            () ->
                Stream.of(1, 2)
                    .map(amount -> async.increment("a", amount, Quorum.DEFAULT))
                    .toList());
    confirm(nextList(), "6,7", "41,43");
    assertThat(sums).extracting(CompletableFuture::join).containsExactly(41L, 43L);
  }

  @Test
  void skippedWritesAreSentAloneAndInOrder() throws Exception {
    var puts = puts("a", "a", "b");
    confirm(nextList(), "null,null,6", "");
    assertThat(version(puts.get(2))).isEqualTo(6);
    node.next().respond(507, ManualNode.KEEP_ALIVE, "{'status':507," + REFUSAL);
    assertThatThrownBy(puts.get(0)::join).hasCauseInstanceOf(RejectedException.class);
    Pending second = node.next();
    assertThat(second.line()).startsWith("PUT /v1/kv/a?");
    second.confirm();
    assertThat(version(puts.get(1))).isEqualTo(7);
  }

  @Test
  void reportOfAWriteCountsTheAttemptsOfItsList() throws Exception {
    var puts = puts("a", "b");
    nextList().connection().close();
    confirm(nextList(), "null,7", "");
    node.next().confirm();
    puts.forEach(CompletableFuture::join);
    client.close(); // delivers the reports
    assertThat(reports)
        .filteredOn(report -> report.kind() == CallReport.Kind.PUT)
        .extracting(CallReport::attempts)
        .containsExactly(2, 3);
  }

  @Test
  void refusedListIsSentAsSingleWrites() throws Exception {
    var puts = puts("a", "b");
    nextList().respond(403, ManualNode.KEEP_ALIVE, "{'status':403," + REFUSAL);
    node.next().respond(403, ManualNode.KEEP_ALIVE, "{'status':403," + REFUSAL);
    node.next().confirm();
    assertThatThrownBy(puts.get(0)::join).hasCauseInstanceOf(RejectedException.class);
    assertThat(version(puts.get(1))).isEqualTo(7);
  }

  @Test
  void listInDoubtIsNeverSplit() throws Exception {
    var puts = puts("a", "b");
    nextList().connection().close();
    nextList().respond(507, ManualNode.KEEP_ALIVE, "{'status':507," + REFUSAL);
    puts.forEach(
        put -> assertThatThrownBy(put::join).hasCauseInstanceOf(UnknownOutcomeException.class));
  }

  @Test
  void retryHasTheSameKeyButNoCancelledWrite() throws Exception {
    var puts = puts("a", "b");
    Pending lost = nextList();
    puts.get(0).cancel(false);
    lost.connection().close();
    Pending retry = nextList();
    assertThat(retry.headers().get("Idempotency-Key"))
        .isEqualTo(lost.headers().get("Idempotency-Key"));
    assertThat(retry.body()).startsWith("[null,{").doesNotContain("\"a\"");
    confirm(retry, "null,7", "");
    assertThat(version(puts.get(1))).isEqualTo(7);
    async.put("a", "marker");
    assertThat(node.next().body()).isEqualTo("marker");
  }

  @Test
  void responseForOtherItemsConfirmsNothing() throws Exception {
    var puts = puts("a", "b");
    confirm(nextList(), "7", "");
    puts.forEach(
        put -> assertThatThrownBy(put::join).hasCauseInstanceOf(UnknownOutcomeException.class));
  }

  @Test
  void interruptLeavesOnlyItsOwnWriteUnknown() throws Exception {
    var first = new CompletableFuture<CompletableFuture<WriteResult>>();
    var blocking =
        new FutureTask<>(
            () -> {
              async.batch(List.of(Operation.delete("a")), Quorum.DEFAULT);
              first.complete(async.put("a", "v"));
              return client.put("a", "v");
            });
    Thread thread = Threads.daemon("test", blocking);
    thread.start();
    Pending gate = node.next();
    first.join();
    await().until(() -> thread.getState() == Thread.State.WAITING);
    async.get("a");
    node.next().respondAbsent();
    gate.confirm();
    Pending list = nextList();

    thread.interrupt();

    assertThatThrownBy(blocking::get).hasCauseInstanceOf(UnknownOutcomeException.class);
    confirm(list, "6,7", "");
    assertThat(version(first.join())).isEqualTo(6);
  }

  @Test
  void noListIsSentThroughAProxy() throws Exception {
    node.statusFields = "server: nginx\r\n" + ManualNode.KEEP_ALIVE;
    async.batch(List.of(Operation.delete("a"), Operation.delete("b")), Quorum.DEFAULT);
    Pending gate = node.next();
    async.put("a", "v");
    async.put("b", "v");
    gate.confirm();
    assertThat(List.of(node.next().line(), node.next().line()))
        .allMatch(line -> line.startsWith("PUT"));
  }
}
