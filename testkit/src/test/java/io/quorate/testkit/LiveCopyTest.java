package io.quorate.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.quorate.client.Event;
import io.quorate.client.KeyValue;
import io.quorate.client.Operation;
import io.quorate.client.PrefixCache;
import io.quorate.client.QuorateClient;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Caches of several pages, on real nodes, while batches move a pair of keys between the pages. */
final class LiveCopyTest {
  @RegisterExtension static final QuorateExtension QUORATE = new QuorateExtension(3);

  private static final Duration MAX_WAIT = Duration.ofMinutes(1);
  private static final int FILLERS = 1_000;

  private final QuorateClient client = QUORATE.client();
  private final List<String> faults = new CopyOnWriteArrayList<>();

  /** Rebuilds the cache from its events, and checks each state. */
  private final class Checker implements Consumer<List<Event>> {
    private final PrefixCache cache;
    private final SortedMap<String, KeyValue> rebuilt = new TreeMap<>();
    private int round;

    Checker(PrefixCache cache) {
      this.cache = cache;
    }

    @Override
    public void accept(List<Event> events) {
      for (Event event : events) {
        rebuilt.compute(
            event.entry().key(),
            (key, old) -> event.type() == Event.Type.PUT ? event.entry() : null);
      }
      Map<String, KeyValue> ends = new TreeMap<>(rebuilt.headMap("c/m"));
      ends.putAll(rebuilt.tailMap("c/n"));
      List<String> rounds = ends.values().stream().map(KeyValue::text).toList();
      if (!rebuilt.equals(cache.entries())) {
        faults.add("the events do not add up to the cache at " + ends);
      } else if (rounds.size() != 2 || !rounds.get(0).equals(rounds.get(1))) {
        faults.add("half a batch: " + ends);
      } else if (Integer.parseInt(rounds.get(0)) < round) {
        faults.add("back from round " + round + " to " + ends);
      } else {
        round = Integer.parseInt(rounds.get(0));
      }
    }
  }

  @Test
  @Tag("slow")
  void cachesShowOnlyWholeBatchesInOrderAcrossLoadsAndAFailover() throws Exception {
    client.batch(IntStream.range(0, FILLERS).mapToObj(n -> Operation.put("c/m" + n, "")).toList());
    writeRound(0);
    AtomicBoolean writing = new AtomicBoolean(true);
    var writer =
        CompletableFuture.runAsync(
            () -> {
              for (int round = 1; writing.get(); round++) {
                writeRound(round);
              }
            });
    List<PrefixCache> caches = new ArrayList<>();
    try {
      for (int i = 0; i < 5; i++) {
        PrefixCache cache = client.cache("c/");
        cache.addListener(new Checker(cache));
        caches.add(cache);
      }
      long epoch = caches.get(0).watch().position().epoch();
      QUORATE.cluster().killLeader().start();
      await()
          .atMost(MAX_WAIT)
          .until(() -> caches.stream().allMatch(one -> one.watch().position().epoch() > epoch));
    } finally {
      writing.set(false);
    }
    writer.get();

    for (PrefixCache cache : caches) {
      await()
          .atMost(MAX_WAIT)
          .untilAsserted(
              () ->
                  assertThat(cache.entries().values())
                      .containsExactlyElementsOf(client.list("c/")));
      await().atMost(MAX_WAIT).until(cache::isCurrent);
    }
    assertThat(faults).isEmpty();
  }

  private void writeRound(int round) {
    String value = Integer.toString(round);
    client.batch(
        List.of(
            Operation.delete("c/a" + (round - 1)),
            Operation.delete("c/z" + (round - 1)),
            Operation.put("c/a" + round, value),
            Operation.put("c/z" + round, value)));
  }
}
