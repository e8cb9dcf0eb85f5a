package io.quorate.client;

import io.quorate.client.http.JsonObject;
import io.quorate.client.http.Request;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;

/** Builds the calls that the blocking and the asynchronous API share. Thread-safe. */
final class Calls {
  private final IdempotencyKeys keys = new IdempotencyKeys();
  private final boolean idempotent;

  /** The newest revision that this client has written or read. */
  private final AtomicReference<Revision> newest = new AtomicReference<>(Revision.NONE);

  Calls(boolean idempotent) {
    this.idempotent = idempotent;
  }

  WriteCall<WriteResult> write(Operation operation, Quorum quorum) {
    return write(operation.toRequest(), List.of(operation), quorum);
  }

  private WriteCall<WriteResult> write(Request request, List<Operation> operations, Quorum quorum) {
    return new WriteCall<>(
        request,
        ResponseShape.WRITE,
        operations,
        quorum,
        keys,
        idempotent,
        json -> WriteResult.of(observe(json)));
  }

  WriteCall<WriteResult> batch(List<Operation> operations, Quorum quorum) {
    return write(Operation.toRequest(operations), List.copyOf(operations), quorum);
  }

  /** One step of deleting a prefix. */
  Call<JsonObject> deletePrefix(String prefix, String after, Quorum quorum) {
    Request request =
        Request.of("DELETE", "/v1/kv")
            .withParameter("prefix", prefix)
            .withParameter("after", after);
    return new WriteCall<>(
        request, ResponseShape.PREFIX_DELETE, List.of(), quorum, keys, idempotent, this::observe);
  }

  Call<Optional<KeyValue>> get(String key) {
    return new GetCall(key, null, this::advanceTo);
  }

  Call<Optional<KeyValue>> getFromFollower(String key) {
    return new GetCall(key, newest.get(), this::advanceTo);
  }

  Call<Page> page(String prefix, String after, int limit, boolean values) {
    Request request =
        Request.get("/v1/kv?consistency=confirmed&limit=" + limit + "&values=" + values)
            .withParameter("prefix", prefix)
            .withParameter("after", after);
    ResponseShape shape = values ? ResponseShape.VALUE_PAGE : ResponseShape.KEY_PAGE;
    return new ReadCall<>(Lane.PAGES, request, shape, response -> Page.of(response.result()));
  }

  Call<Optional<WriteStatus>> lookUp(Revision write) {
    return new ReadCall<>(
        Lane.READS,
        Request.get("/v1/writes/" + write),
        ResponseShape.WRITE_STATUS,
        response -> ifFound(response).map(WriteStatus::of));
  }

  private static Optional<JsonObject> ifFound(DecodedResponse response) {
    return response.status() == 404 ? Optional.empty() : Optional.of(response.result());
  }

  private JsonObject observe(JsonObject json) {
    advanceTo(Revision.of(json));
    return json;
  }

  private void advanceTo(Revision seen) {
    newest.accumulateAndGet(seen, (one, other) -> one.isAfter(other) ? one : other);
  }
}
