package io.quorate.client;

import io.quorate.client.http.JsonObject;
import java.util.List;
import org.jspecify.annotations.Nullable;
import java.util.Objects;
import io.quorate.client.http.Request;

/** Lets the internal packages call package-private members of the public types, which applications must not see. */
abstract class Access {
/** Set while {@link QuorateClient} is initialized, and so before any other use. */
private static @Nullable Access instance;

static void install(Access access) { instance = access; }

static Access get() { return Objects.requireNonNull(instance); }

public abstract Item item(Operation operation);

public abstract Request applyQuorum(Quorum quorum, Request request);

public abstract KeyValue newEntry(JsonObject json);

public abstract KeyValue newEntry(String key, byte[] value, Revision revision);

public abstract long sizeBytes(KeyValue entry);

public abstract BatchResult newBatchResult(List<Item> items, JsonObject response);

public abstract Watch newWatch(Subscription subscription);

public abstract FencedLock startLock(LockCalls calls, Revision acquired, Validity validity);

public abstract Releaser releaser(FencedLock lock);

public abstract Releaser releaser(Lease lease);

public abstract void start(LeaderElection election);

public abstract void stop(LeaderElection election);

}
