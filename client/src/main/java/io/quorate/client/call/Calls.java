package io.quorate.client.call;

import io.quorate.client.BatchResult;
import io.quorate.client.ConditionFailedException;
import io.quorate.client.KeyValue;
import io.quorate.client.Operation;
import io.quorate.client.Quorum;
import io.quorate.client.Revision;
import io.quorate.client.WriteResult;
import io.quorate.client.WriteStatus;
import io.quorate.client.http.JsonObject;
import io.quorate.client.http.Request;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.LongConsumer;

/** Builds the calls that the blocking and the asynchronous API share. Thread-safe. */
public final class Calls {
  public static final int MAX_PAGE = 1_000;

  private final IdempotencyKeys keys = new IdempotencyKeys();
  private final boolean idempotent;
  private final Watermark watermark;

  private final Function<DecodedResponse, WriteResult> writeResult = this::toWriteResult;

  /** The consumer gets each epoch that a response is the first to show, and must not block. */
  public Calls(boolean idempotent, LongConsumer onNewEpoch) {
    this.watermark = new Watermark(onNewEpoch);
    this.idempotent = idempotent;
  }

  public WriteCall<WriteResult> write(Operation given, Quorum quorum) {
    Item operation = Access.get().item(given);
    if (!operation.fitsInList()) {
      return write(operation.toRequest(), List.of(operation), quorum);
    }
    var item = new ListItem<>(operation, quorum, (write, sum) -> write);
    return new WriteCall<>(item, keys, idempotent, writeResult);
  }

  private WriteCall<WriteResult> write(Request request, List<Item> operations, Quorum quorum) {
    return write(request, operations, quorum, writeResult);
  }

  private <T> WriteCall<T> write(
      Request request, List<Item> operations, Quorum quorum, Function<DecodedResponse, T> result) {
    return new WriteCall<>(
        request, ResponseShape.WRITE, operations, quorum, keys, idempotent, result);
  }

  public WriteCall<WriteResult> batch(List<Operation> operations, Quorum quorum) {
    List<Item> items = itemsOf(operations);
    if (onlyReads(items)) {
      throw new IllegalArgumentException("this batch writes nothing; pass it to execute");
    }
    return write(Item.toRequest(items), items, quorum);
  }

  public Call<BatchResult> execute(List<Operation> operations, Quorum quorum) {
    List<Item> items = itemsOf(operations);
    return anyBatch(
        Item.toRequest(items),
        items,
        quorum,
        response -> Access.get().newBatchResult(items, response.json()));
  }

  public Call<String> executeJson(String items, Quorum quorum) {
    Request request =
        Request.of("POST", "/v1/batch").withBody(items.getBytes(StandardCharsets.UTF_8));
    return anyBatch(request, Item.outline(items), quorum, response -> response.raw().text());
  }

  public Call<Map<String, KeyValue>> getAll(Collection<String> wanted) {
    List<Item> gets = itemsOf(wanted.stream().distinct().map(Operation::get).toList());
    return anyBatch(
        Item.toRequest(gets),
        gets,
        Quorum.DEFAULT,
        response -> found(gets.size(), Access.get().newBatchResult(gets, response.json())));
  }

  public Call<Long> add(String key, long amount, Quorum quorum) {
    Item add = Access.get().item(Operation.add(key, amount));
    List<Item> items = List.of(add);
    Function<DecodedResponse, Long> result =
        response -> Access.get().newBatchResult(items, observe(response)).sum(0);
    return add.fitsInList()
        ? new WriteCall<>(
            new ListItem<>(add, quorum, (write, sum) -> sum), keys, idempotent, result)
        : write(add.toRequest(), items, quorum, result);
  }

  /** The result has a version for each member, and a sum for each add that has a version. */
  ListCall list(List<CallTask<?>> members) {
    return new ListCall(
        members, keys, idempotent, response -> ListCall.validate(observe(response), members));
  }

  /** A batch that only reads is retried like any read, and never has an unknown outcome. */
  private <T> Call<T> anyBatch(
      Request request, List<Item> items, Quorum quorum, Function<DecodedResponse, T> convert) {
    boolean onlyReads = onlyReads(items);
    Function<DecodedResponse, T> result =
        response -> {
          if (response.status() == 412) {
            throw new ConditionFailedException(
                response.describe(), (int) response.json().getLong("item", 1) - 1, response.code());
          }
          for (JsonObject item : observe(response).getObjects("results")) {
            String revision = item.getString("revision");
            if (revision != null) {
              watermark.advanceTo(Revision.parse(revision));
            } else if (onlyReads) {
              watermark.onAbsent(response.json());
            }
          }
          return convert.apply(response);
        };
    return onlyReads
        ? new ReadCall<>(CallGroup.ofBatchRead(request), request, ResponseShape.BATCH_READ, result)
        : write(request, items, quorum, result);
  }

  private static List<Item> itemsOf(List<Operation> operations) {
    return operations.stream().map(Access.get()::item).toList();
  }

  /** The keys that a batch of gets has found, in order. */
  private static Map<String, KeyValue> found(int gets, BatchResult result) {
    Map<String, KeyValue> found = new LinkedHashMap<>();
    for (int i = 0; i < gets; i++) {
      result.value(i).ifPresent(entry -> found.put(entry.key(), entry));
    }
    return Collections.unmodifiableMap(found);
  }

  private static boolean onlyReads(List<Item> items) {
    return !items.isEmpty() && items.stream().noneMatch(Item::isWrite);
  }

  /** One step of deleting a prefix. */
  public Call<JsonObject> deletePrefix(String prefix, String after, Quorum quorum) {
    Request request =
        Request.of("DELETE", "/v1/kv")
            .withParameter("prefix", prefix)
            .withParameter("after", after);
    return new WriteCall<>(
        request, ResponseShape.PREFIX_DELETE, List.of(), quorum, keys, idempotent, this::observe);
  }

  public Call<Optional<KeyValue>> get(String key) {
    return new GetCall(key, null, watermark);
  }

  public Call<Optional<KeyValue>> getFromFollower(String key) {
    return new GetCall(key, watermark.minimum(), watermark);
  }

  /** A page or the count of a listing. */
  public <T> Call<T> listing(Request request, ResponseShape shape, Function<JsonObject, T> result) {
    return new ReadCall<>(
        CallGroup.PAGES, request, shape, response -> result.apply(observePage(response)));
  }

  public Call<Optional<WriteStatus>> lookUp(Revision write) {
    return new ReadCall<>(
        CallGroup.READS,
        Request.get("/v1/writes/" + write),
        ResponseShape.WRITE_STATUS,
        response -> ifFound(response).map(Results::writeStatus));
  }

  private static Optional<JsonObject> ifFound(DecodedResponse response) {
    return response.status() == 404 ? Optional.empty() : Optional.of(response.result());
  }

  private WriteResult toWriteResult(DecodedResponse response) {
    return Results.write(observe(response));
  }

  private JsonObject observe(DecodedResponse response) {
    JsonObject json = response.result();
    watermark.advanceTo(Results.revision(json));
    return json;
  }

  private JsonObject observePage(DecodedResponse response) {
    JsonObject page = response.result();
    watermark.advanceTo(Revision.parse(page.getString("revision", "0.0")));
    page.getObjects("keys").forEach(entry -> watermark.advanceTo(Results.revision(entry)));
    return page;
  }
}
