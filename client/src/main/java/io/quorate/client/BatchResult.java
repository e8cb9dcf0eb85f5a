package io.quorate.client;

import io.quorate.client.call.Item;
import io.quorate.client.call.Results;
import io.quorate.client.http.JsonObject;
import java.util.List;
import java.util.Optional;

/** The results of a batch, by the index of each operation. Immutable. */
public final class BatchResult {
  private final List<Item> operations;
  private final JsonObject response;
  private final List<JsonObject> results;

  BatchResult(List<Item> operations, JsonObject response) {
    this.operations = operations;
    this.response = response;
    this.results = response.getObjects("results");
  }

  /** The confirmation of the writes; empty if the batch only reads. */
  public Optional<WriteResult> write() {
    return response.has("version") ? Optional.of(Results.write(response)) : Optional.empty();
  }

  /**
   * Whether the values of the gets are unknown. That happens only to a batch that also writes, if
   * its first response is lost: the cluster remembers the writes and sums, but not what was read.
   */
  public boolean readsLost() {
    return results.stream().anyMatch(BatchResult::isLost);
  }

  private static boolean isLost(JsonObject result) {
    return result.getBoolean("unknown", false);
  }

  /**
   * What an {@link Operation#get} has read; empty if the key was absent.
   *
   * @throws IllegalStateException if {@link #readsLost}
   */
  public Optional<KeyValue> value(int index) {
    JsonObject result = resultOf(index, Item.Kind.GET);
    if (isLost(result)) {
      throw new IllegalStateException(
          "the batch is applied, but the response with its reads was lost");
    }
    return Optional.ofNullable(result.getString("revision"))
        .map(revision -> new KeyValue(result, Revision.parse(revision)));
  }

  /** The sum of an {@link Operation#add}. */
  public long sum(int index) {
    return resultOf(index, Item.Kind.ADD).getLong("sum", 0);
  }

  private JsonObject resultOf(int index, Item.Kind expected) {
    Item.Kind kind = operations.get(index).kind();
    if (kind != expected) {
      throw new IllegalArgumentException(
          "operation " + index + " is " + kind + ", not " + expected);
    }
    return results.get(index);
  }
}
