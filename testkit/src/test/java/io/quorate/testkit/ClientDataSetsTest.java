package io.quorate.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.client.CallReport;
import io.quorate.client.Change;
import io.quorate.client.ClientListener;
import io.quorate.client.KeyValue;
import io.quorate.client.Listing;
import io.quorate.client.Operation;
import io.quorate.client.PrefixCache;
import io.quorate.client.QuorateClient;
import io.quorate.client.Quorum;
import io.quorate.client.WriteResult;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Writes of many groups and caches of the Java client, on real nodes. */
@Timeout(120)
final class ClientDataSetsTest {
  @Test
  void cacheResumesAfterAFailoverWithoutAListing() throws InterruptedException {
    BlockingQueue<CallReport.Kind> calls = new LinkedBlockingQueue<>();
    ClientListener listener =
        new ClientListener() {
          @Override
          public void onCall(CallReport call) {
            calls.add(call.kind());
          }
        };
    try (QuorateCluster cluster = QuorateCluster.start(3);
        QuorateClient client =
            QuorateClient.builder(cluster.urls())
                .timeout(Duration.ofMinutes(1))
                .listener(listener)
                .build()) {
      client.write(Operation.put("k", "1"), Quorum.ALL);
      PrefixCache cache = client.cache("");
      BlockingQueue<Change> changes = new LinkedBlockingQueue<>();
      cache.addChangeListener(changes::addAll);
      assertThat(changes.take().previous()).isEmpty();

      cluster.killLeader();
      client.put("k", "2");
      assertThat(changes.take().previous()).map(KeyValue::text).contains("1");

      client.get("k"); // reports arrive in order, so this one is the last
      int listings = 0;
      for (var kind = calls.take(); kind != CallReport.Kind.GET; kind = calls.take()) {
        listings += kind == CallReport.Kind.LIST ? 1 : 0;
      }
      assertThat(listings).isOne();
      assertThatThrownBy(() -> cache.list(Listing.of("").delimiter("/")))
          .isInstanceOf(IllegalArgumentException.class);
    }
  }

  @Test
  void groupsAreCheckedFirstAndKeepTheirRevisionsBesideALeaseAndALargeValue() {
    try (QuorateCluster cluster = QuorateCluster.start(1)) {
      QuorateClient client = cluster.client();
      List<Operation> first = List.of(Operation.put("first", "v"), Operation.check("lease"));
      client.write(Operation.put("lease", "").ttl(Duration.ofHours(1)));
      client.write(Operation.put("attached", "").lease("lease"));
      assertThatThrownBy(() -> client.writeGroups(List.of(first, List.of())))
          .hasMessageContaining("index 1");
      List<Operation> halfAnEmoji = List.of(Operation.put("\ud83d", "v"));
      assertThatThrownBy(() -> client.writeGroups(List.of(first, halfAnEmoji)))
          .isInstanceOf(IllegalArgumentException.class);
      assertThat(client.get("first")).isEmpty();

      List<WriteResult> results =
          client.writeGroups(
              List.of(
                  first,
                  List.of(Operation.delete("lease")),
                  List.of(Operation.put("large", new byte[1_000_000]))));

      assertThat(client.list(""))
          .map(KeyValue::revision)
          .containsExactly(results.get(0).revision(), results.get(2).revision());
    }
  }
}
