package io.quorate.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.net.URL;
import java.net.URLClassLoader;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The client's threads, and the application's code on them. */
@Timeout(60)
final class ClientThreadsTest {
  private static final Duration HOUR = Duration.ofHours(1);

  /** Marks the threads of this test's client. */
  private final ClassLoader application =
      new URLClassLoader(new URL[0], getClass().getClassLoader());

  private final FakeNode node = new FakeNode().then(200, FakeNode.WRITTEN);
  private final QuorateClient client = connect(node.url());
  private final CompletableFuture<Boolean> resume = new CompletableFuture<>();

  private QuorateClient connect(String url) {
    ClassLoader before = Thread.currentThread().getContextClassLoader();
    Thread.currentThread().setContextClassLoader(application);
    try {
      return QuorateClient.connect(url);
    } finally {
      Thread.currentThread().setContextClassLoader(before);
    }
  }

  @AfterEach
  void close() {
    resume.complete(true);
    client.close();
    node.close();
  }

  private List<String> threads() {
    return Thread.getAllStackTraces().keySet().stream()
        .filter(thread -> application.equals(thread.getContextClassLoader()))
        .map(Thread::getName)
        .toList();
  }

  @Test
  void closeEndsAllThreadsAndRefusesEveryCall() throws Exception {
    client.async().put("k", "v").get();
    client.async().deletePrefix("p", Quorum.DEFAULT).cancel(false);
    client.lease("lease", HOUR);
    assertThat(threads())
        .contains("quorate-timer", "quorate-renewer", "quorate-callback")
        .anyMatch(name -> name.startsWith("quorate-io"));
    client.close();
    assertThat(threads()).isEmpty();
    List<Callable<?>> calls =
        List.of(
            client::status,
            () -> client.get("k"),
            () -> client.lease("lease", HOUR),
            () -> client.lock("lock", HOUR),
            () -> client.cache(""),
            () -> client.campaign("lock", "", HOUR, lock -> {}));
    for (Callable<?> call : calls) {
      assertThatThrownBy(call::call).hasMessage("the client is closed");
    }
  }

  @Test
  void callbackMayCloseTheClient() throws Exception {
    client.async().put("k", "v").get();
    Lease lease = client.lease("lease", HOUR);
    CompletableFuture<Void> closed = lease.ended().thenRun(client::close);
    lease.close();
    closed.get();
    await().atMost(HOUR).until(() -> threads().isEmpty());
  }

  @Test
  void blockedActionHoldsUpNeitherTheReleaseNorOtherActions() throws Exception {
    FencedLock lock = client.lock("lock", HOUR);
    CompletableFuture<Void> first = lock.ended();
    CompletableFuture<Void> second = lock.ended();
    first.thenRun(resume::join);
    second.thenRun(resume::join);
    lock.close();
    assertThat(List.of(first, second)).allMatch(CompletableFuture::isDone);
    assertThat(node.requests()).anyMatch(request -> !request.header("If-Match").isEmpty());
  }

  @Test
  void leaseThatIsCreatedDuringCloseIsDeleted() throws Exception {
    CompletableFuture<Boolean> received = new CompletableFuture<>();
    node.when(request -> received.complete(true) && resume.join(), 200, FakeNode.WRITTEN);
    var lease = CompletableFuture.supplyAsync(() -> client.lease("lease", HOUR));
    received.get();
    Thread closing = new Thread(client::close);
    closing.start();
    await().atMost(HOUR).until(() -> closing.getState() == Thread.State.WAITING);
    resume.complete(true);
    closing.join();
    assertThatThrownBy(lease::get).hasRootCauseMessage("the client is closed");
    assertThat(node.requests()).anyMatch(request -> !request.header("If-Match").isEmpty());
  }

  @Test
  @Tag("slow")
  void closeEndsRequestsInFlightAndInterruptsBlockedCallbacks() throws Exception {
    client.close();
    try (ManualNode frozen = new ManualNode();
        QuorateClient other = connect(frozen.url())) {
      var blocking = CompletableFuture.supplyAsync(() -> other.put("a", "v"));
      frozen.next();
      var blocked =
          other
              .async()
              .get("k")
              .thenApply(
                  absent -> {
                    try {
                      return resume.get();
                    } catch (InterruptedException | ExecutionException interrupted) {
                      return false;
                    }
                  });
      frozen.next().respondAbsent();
      var sent = other.async().put("b", "v");
      frozen.next();
      closeAndExpectNoThread(other);
      assertThat(blocked.get()).isFalse();
      assertThatThrownBy(blocking::get).hasCauseInstanceOf(UnknownOutcomeException.class);
      assertThatThrownBy(sent::get).hasCauseInstanceOf(UnknownOutcomeException.class);
    }
  }

  private void closeAndExpectNoThread(QuorateClient other) {
    other.close();
    assertThat(threads()).isEmpty();
  }

  @Test
  void blockingCallsMoveToTheLoopWhileNoLeaderIsKnown() throws Exception {
    node.statusCode = 503;
    List<Thread> callers =
        IntStream.range(0, 100).mapToObj(i -> new Thread(() -> client.put("k" + i, "v"))).toList();
    callers.forEach(Thread::start);
    await()
        .atMost(HOUR)
        .until(() -> threads().stream().anyMatch(name -> name.startsWith("quorate-io")));
    node.statusCode = 200;
    for (Thread caller : callers) {
      caller.join();
    }
    assertThat(node.requests().stream().map(put -> put.target().replaceFirst("[?].*", "")))
        .containsAll(IntStream.range(0, 100).mapToObj(i -> "/v1/kv/k" + i).toList());
  }
}
