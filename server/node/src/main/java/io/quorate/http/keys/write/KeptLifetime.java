package io.quorate.http.keys.write;

import io.quorate.core.kv.Change;
import io.quorate.core.kv.Condition;
import io.quorate.core.kv.Operation;
import io.quorate.core.store.EntityTags;
import io.quorate.error.ErrorCode;
import io.quorate.http.exchange.Problem;
import java.util.List;

/**
 * Makes {@code ttl=keep} imply {@code If-Match: *}. An absent or expired key has no lifetime to
 * keep, so the new value would never expire.
 */
public final class KeptLifetime {

  /**
   * The {@link Operation.Add#ttlIfNewMillis} of an add that says {@code ttl=keep} and has no {@code
   * ttl_if_new}. An add that names no lifetime also keeps the current one, but may create its key.
   */
  public static final long NEVER_NEW = -1;

  private KeptLifetime() {}

  /** Returns the changes with their implied conditions. */
  static List<Change> requiringKeys(List<Change> changes) {
    for (int i = 0; i < changes.size(); i++) {
      if (needsKey(changes.get(i))) {
        return changes.stream().map(KeptLifetime::requiringKey).toList();
      }
    }
    return changes;
  }

  private static boolean needsKey(Change change) {
    return change.ttlMillis() == Change.KEEP_TTL
        && (!change.hasSum() || change.add().ttlIfNewMillis() == NEVER_NEW);
  }

  private static Change requiringKey(Change change) {
    if (!needsKey(change)) {
      return change;
    }
    Condition given = change.condition();
    EntityTags match = given.match() == null ? EntityTags.ANY : given.match();
    return new Change(
        change.key(),
        change.value(),
        new Condition(match, given.noneMatch(), given.value()),
        change.ttlMillis(),
        change.lease(),
        change.hasSum() ? new Operation.Add(change.add().amount(), 0) : change.operation(),
        change.graceMillis());
  }

  /** The refusal of a PUT that has only the implied condition. */
  static Problem nothingToKeep() {
    return Problem.of(
        ErrorCode.CONDITION_UNMET,
        "ttl=keep: the key is absent or has expired, so it has no lifetime to keep; give it a ttl such as 30s");
  }
}
