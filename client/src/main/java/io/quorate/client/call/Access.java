package io.quorate.client.call;

import io.quorate.client.BatchResult;
import io.quorate.client.KeyValue;
import io.quorate.client.Operation;
import io.quorate.client.Quorum;
import io.quorate.client.Revision;
import io.quorate.client.http.JsonObject;
import io.quorate.client.http.Request;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Lets the internal packages call package-private members of the public types, which applications
 * must not see.
 */
public abstract class Access {
  /** Set while {@code QuorateClient} is initialized, and so before any other use. */
  private static @Nullable Access instance;

  public static void install(Access access) {
    instance = access;
  }

  public static Access get() {
    return Objects.requireNonNull(instance);
  }

  public abstract Item item(Operation operation);

  public abstract Request applyQuorum(Quorum quorum, Request request);

  public abstract KeyValue newEntry(JsonObject json, Revision revision);

  public abstract KeyValue newEntry(String key, byte[] value, Revision revision);

  public abstract long sizeBytes(KeyValue entry);

  public abstract BatchResult newBatchResult(List<Item> items, JsonObject response);
}
