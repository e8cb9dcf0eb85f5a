package io.quorate.client;

import io.quorate.client.call.Access;
import io.quorate.client.call.Item;
import io.quorate.client.http.JsonObject;
import io.quorate.client.http.Request;
import java.util.List;

/** This package's side of {@link Access}. */
final class PackageAccess extends Access {
  @Override
  public Item item(Operation operation) {
    return operation.item;
  }

  @Override
  public Request applyQuorum(Quorum quorum, Request request) {
    return quorum.applyTo(request);
  }

  @Override
  public KeyValue newEntry(JsonObject json, Revision revision) {
    return new KeyValue(json, revision);
  }

  @Override
  public KeyValue newEntry(String key, byte[] value, Revision revision) {
    return new KeyValue(key, value, revision);
  }

  @Override
  public long sizeBytes(KeyValue entry) {
    return entry.sizeBytes();
  }

  @Override
  public BatchResult newBatchResult(List<Item> items, JsonObject response) {
    return new BatchResult(items, response);
  }
}
