package io.quorate.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.quorate.client.Event;
import io.quorate.client.Operation;
import io.quorate.client.PrefixCache;
import io.quorate.client.QuorateClient;
import io.quorate.client.Revision;
import io.quorate.client.Watch;
import io.quorate.client.WriteResult;
import io.quorate.client.http.Credentials;
import io.quorate.client.http.NodeUrl;
import io.quorate.client.http.Request;
import io.quorate.client.http.Transport;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Many watches of one client, on real nodes. */
@Tag("slow")
final class SharedWatchesTest {
  @RegisterExtension static final QuorateExtension QUORATE = new QuorateExtension(3);

  private final QuorateCluster cluster = QUORATE.cluster();
  private final QuorateClient client = QuorateClient.connect(cluster.urls());

  private record Write(Revision revision, String value, List<String> keys) {}

  private record Observer(
      Watch watch, Revision after, Predicate<String> matches, List<List<String>> calls) {
    List<List<String>> expected(List<Write> writes) {
      return writes.stream()
          .filter(write -> write.revision().isAfter(after))
          .map(
              write ->
                  write.keys().stream().filter(matches).map(key -> key + write.value()).toList())
          .filter(call -> !call.isEmpty())
          .toList();
    }
  }

  @AfterEach
  void closeClient() {
    client.close();
    await().until(() -> watchThreads() == 0);
  }

  /** Each stream has one thread and one connection. */
  private static long watchThreads() {
    return Thread.getAllStackTraces().keySet().stream()
        .filter(thread -> thread.getName().startsWith("quorate-watch"))
        .count();
  }

  @Test
  @Tag("soak")
  void tenThousandWatchesShareAHandfulOfStreams() {
    Set<String> seen = ConcurrentHashMap.newKeySet();
    List<String> keys = IntStream.range(0, 10_000).mapToObj(n -> n + "/\"\u00e9\n").toList();
    keys.forEach(key -> client.watchKey(key, events -> seen.add(key)));
    for (int from = 0; from < keys.size(); from += 1_000) {
      client.batch(
          keys.subList(from, from + 1_000).stream().map(key -> Operation.put(key, "v")).toList());
    }
    await().until(() -> seen.size() == keys.size());
    assertThat(watchThreads()).isBetween(1L, 8L);
  }

  @Test
  void shortLivedWatchesSeeEachBatchOnceAcrossAFailover() {
    long seed = Long.getLong("quorate.seed", System.nanoTime());
    SplittableRandom random = new SplittableRandom(seed);
    List<Write> writes = new ArrayList<>();
    List<Observer> observers = new ArrayList<>();
    List<PrefixCache> caches =
        IntStream.range(0, 10).mapToObj(n -> client.cache("r/" + n)).toList();
    for (int step = 0; step < 300; step++) {
      String value = "=" + step;
      List<String> keys = random.ints(3, 0, 40).distinct().mapToObj(n -> "r/" + n).toList();
      WriteResult written =
          client.batch(keys.stream().map(key -> Operation.put(key, value)).toList());
      writes.add(new Write(written.revision(), value, keys));
      Write start = writes.get(random.nextBoolean() ? step : random.nextInt(step + 1));
      observers.add(observe("r/" + random.nextInt(40), random.nextBoolean(), start.revision()));
      if (random.nextInt(3) == 0) {
        observers.remove(random.nextInt(observers.size())).watch().close();
      }
      if (step == 150) {
        cluster.killLeader().start();
      }
    }

    Revision last = writes.get(writes.size() - 1).revision();
    await().until(() -> observers.stream().noneMatch(one -> last.isAfter(one.watch().position())));
    for (Observer observer : observers) {
      assertThat(observer.calls()).as("seed %s", seed).isEqualTo(observer.expected(writes));
    }
    await()
        .untilAsserted(
            () ->
                assertThat(caches)
                    .flatMap(cache -> cache.entries().values())
                    .containsExactlyElementsOf(client.list("r/")));
    await().until(() -> watchThreads() <= 4);
  }

  @Test
  void everyNodeResumesAWatchOfAnEmptyClusterAfterASwitchover() throws IOException {
    Request resume =
        Request.of("POST", "/v1/watch")
            .withParameter("after", "0.0")
            .withParameter("dry_run", "true")
            .withBody("{\"keys\":[\"k\"]}".getBytes(StandardCharsets.UTF_8));
    try (QuorateCluster empty = QuorateCluster.start(3);
        Transport http = new Transport(Credentials.NONE)) {
      empty.restartLeader();
      for (QuorateNode node : empty.nodes()) {
        NodeUrl url = Objects.requireNonNull(NodeUrl.parse(node.url()));
        assertThat(http.send(url, resume, Duration.ofSeconds(10)).status()).isEqualTo(200);
      }
    }
  }

  private Observer observe(String text, boolean exact, Revision after) {
    List<List<String>> calls = new CopyOnWriteArrayList<>();
    Consumer<List<Event>> listener =
        events ->
            calls.add(
                events.stream().map(event -> event.entry().key() + event.entry().text()).toList());
    return exact
        ? new Observer(client.watchKey(text, after, listener), after, text::equals, calls)
        : new Observer(
            client.watch(text, after, listener), after, key -> key.startsWith(text), calls);
  }

  /** One blocked listener exceeds the limit of its own queue, and forty that of the client. */
  @ParameterizedTest
  @CsvSource({"1, 8", "40, 3"})
  void blockedAndFailingListenersHarmNoOtherWatch(int blocked, int writes) {
    Watch failing =
        client.watchKey(
            "large",
            events -> {
              throw new IllegalStateException("a planted failure");
            });
    List<Revision> prompt = new CopyOnWriteArrayList<>();
    Watch other =
        client.watchKey(
            "large",
            events -> {
              client.watchKey("nested", nested -> {}).close();
              prompt.add(events.get(0).entry().revision());
            });

    // Three watches get a stream each. The blocked ones then all join the first, and fill up
    // together.
    Watch third = client.watchKey("idle", events -> {});
    AtomicInteger calls = new AtomicInteger();
    CompletableFuture<Void> unblock = new CompletableFuture<>();
    List<List<Revision>> slow = new ArrayList<>();
    for (int n = 0; n < blocked; n++) {
      List<Revision> seen = new CopyOnWriteArrayList<>();
      slow.add(seen);
      client.watchKey(
          "large",
          events -> {
            calls.incrementAndGet();
            unblock.join();
            seen.add(events.get(0).entry().revision());
          });
    }

    List<Revision> written = new ArrayList<>();
    while (written.size() < writes) {
      written.add(client.put("large", "v".repeat(750_000)).revision());
      await().until(() -> calls.get() == blocked);
    }
    await().until(() -> prompt.equals(written) && failing.done().isCompletedExceptionally());
    other.close();
    third.close();
    await("the blocked watches to stop receiving").until(() -> watchThreads() == 0);
    unblock.complete(null);
    await().untilAsserted(() -> assertThat(slow).containsOnly(written));
  }
}
