package io.quorate.client.call;

import io.quorate.client.RejectedException;
import io.quorate.client.http.JsonObject;
import io.quorate.client.http.Request;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The writes of several tasks in one request, with one idempotency key. A task that its application
 * gives up is withdrawn from all later attempts.
 */
final class ListCall extends WriteCall<JsonObject> {

  private final List<CallTask<?>> members;

  /** How many members the last request withdrew. */
  private int withdrawn;

  ListCall(
      List<CallTask<?>> members,
      IdempotencyKeys keys,
      boolean idempotent,
      Function<DecodedResponse, JsonObject> result) {
    super(members.get(0).group, members.get(0).item().quorum(), keys, idempotent, result);
    this.members = members;
  }

  @Override
  Request newRequest(Attempts attempts) {
    // A proxy may not pass the route.
    if (!isInDoubt() && !attempts.isDirect()) {
      throw new RejectedException(409, "this node takes no lists of writes");
    }
    List<@Nullable Item> items = new ArrayList<>(members.size());
    withdrawn = 0;
    for (CallTask<?> member : members) {
      boolean wanted = !member.result.isDone();
      items.add(wanted ? member.item().operation() : null);
      withdrawn += wanted ? 0 : 1;
    }
    return Item.toRequest("/v1/writes", items);
  }

  @Override
  public boolean isOutdated() {
    return countWithdrawn() > withdrawn;
  }

  @Override
  public boolean isAbandoned() {
    return members.get(0).result.isDone() && countWithdrawn() == members.size();
  }

  private int countWithdrawn() {
    int count = 0;
    for (CallTask<?> member : members) {
      count += member.result.isDone() ? 1 : 0;
    }
    return count;
  }

  /** Returns a confirmation, unless it does not describe these members. */
  static JsonObject validate(JsonObject confirmation, List<CallTask<?>> members) {
    long[] versions = confirmation.getLongs("versions");
    int adds = 0;
    for (int i = 0; i < Math.min(versions.length, members.size()); i++) {
      adds += versions[i] != 0 && members.get(i).item().operation().kind() == Item.Kind.ADD ? 1 : 0;
    }
    if (versions.length != members.size() || confirmation.getLongs("sums").length != adds) {
      throw unknown("the response does not describe the writes of its request");
    }
    return confirmation;
  }
}
