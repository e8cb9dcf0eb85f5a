package io.quorate.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.client.ConditionFailedException;
import io.quorate.client.KeyValue;
import io.quorate.client.Listing;
import io.quorate.client.ListingPage;
import io.quorate.client.Operation;
import io.quorate.client.QuorateClient;
import io.quorate.client.Revision;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Ranges, counts and conditions on values, through the Java client. */
@Timeout(120)
final class ClientListingsTest {
  @Test
  void clientListsRangesAndComparesValues() {
    try (QuorateCluster cluster = QuorateCluster.builder(1).start()) {
      QuorateClient client = cluster.client();
      client.batch(
          IntStream.range(1000, 2000).mapToObj(i -> Operation.put("t/a/" + i, "v")).toList());
      Revision last = client.put("t/b", "mine").revision();
      Listing tree = Listing.of("t/").minVersion(last);

      assertThat(client.count(tree)).isEqualTo(1001);
      assertThat(client.list(tree.reverse().limit(2)))
          .map(KeyValue::key)
          .containsExactly("t/b", "t/a/1999");
      assertThat(client.list(tree.reverse().keysOnly())).hasSize(1001);
      assertThat(client.list(tree.after("t/a/1000").end("t/a/1002")))
          .map(KeyValue::key)
          .containsExactly("t/a/1001");
      ListingPage level = client.page(tree.delimiter("/"));
      assertThat(level.prefixes()).containsExactly("t/a/");
      assertThat(level.entries()).map(KeyValue::text).containsExactly("mine");

      assertThatThrownBy(() -> client.write(Operation.delete("t/b").ifValue("yours")))
          .isInstanceOf(ConditionFailedException.class);
      client.write(Operation.delete("t/b").ifValue("mine"));
      assertThat(client.get("t/b")).isEmpty();

      Operation hit = Operation.add("hits", 1).ttlIfNew(Duration.ofHours(1));
      assertThat(client.execute(List.of(hit)).sum(0)).isOne();
      assertThat(client.get("hits").orElseThrow().expiresAt()).isPresent();
    }
  }
}
