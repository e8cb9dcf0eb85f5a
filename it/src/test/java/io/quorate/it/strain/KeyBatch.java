package io.quorate.it.strain;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.it.support.client.WriteResult;
import io.quorate.it.support.util.Eventually;
import io.quorate.it.support.workload.ClusterClient;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Keys that are written together, in one atomic batch. No name needs escaping in JSON. */
record KeyBatch(String prefix, int size) {

  private static final int MAX_ITEMS = 1_000;
  private static final String DELETE = "\"op\":\"delete\"";

  String firstKey() {
    return prefix + 0;
  }

  WriteResult put(ClusterClient client, String value) {
    return send(client, keys().toList(), "\"op\":\"put\",\"value\":\"" + value + "\"");
  }

  WriteResult delete(ClusterClient client) {
    return send(client, keys().toList(), DELETE);
  }

  /** Deletes the keys of these batches from a cluster that serves. */
  static void deleteAll(Set<KeyBatch> batches, ClusterClient client) {
    List<String> keys = batches.stream().flatMap(KeyBatch::keys).toList();
    for (int first = 0; first < keys.size(); first += MAX_ITEMS) {
      List<String> part = keys.subList(first, Math.min(keys.size(), first + MAX_ITEMS));
      Eventually.asserted(() -> assertThat(send(client, part, DELETE).status()).isEqualTo(200));
    }
  }

  private Stream<String> keys() {
    return IntStream.range(0, size).mapToObj(index -> prefix + index);
  }

  private static WriteResult send(ClusterClient client, List<String> keys, String fields) {
    return client.batch(
        keys.stream()
            .map(key -> "{\"key\":\"" + key + "\"," + fields + "}")
            .collect(Collectors.joining(",", "[", "]")));
  }
}
