package io.quorate.client.call;

import io.quorate.client.Revision;
import io.quorate.client.http.JsonObject;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/** What a follower must have, so that this client's reads never go back in time. Thread-safe. */
final class Watermark {
  static final int MAX_LEADER_KEYS = 1_024;

  /** The newest revision that this client has written or read. */
  private final AtomicReference<Revision> newest = new AtomicReference<>(Revision.NONE);

  /**
   * The keys that were found absent without a revision, as at a node of release 1.4 or earlier. A
   * full set stands for all keys.
   */
  private final Set<String> leaderKeys = ConcurrentHashMap.newKeySet();

  private final LongConsumer onNewEpoch;

  Watermark(LongConsumer onNewEpoch) {
    this.onNewEpoch = onNewEpoch;
  }

  void advanceTo(Revision seen) {
    Revision before =
        newest.getAndAccumulate(seen, (one, other) -> one.isAfter(other) ? one : other);
    if (seen.epoch() > before.epoch()) {
      onNewEpoch.accept(seen.epoch());
    }
  }

  /** Takes the response of a read that has found this key absent. */
  void onAbsent(String key, JsonObject response) {
    Revision revision = Results.tryParseRevision(response.getString("revision", ""));
    if (revision != null) {
      advanceTo(revision);
    } else if (leaderKeys.size() < MAX_LEADER_KEYS) {
      leaderKeys.add(key);
    }
  }

  /** Null if only the leader may serve the key. */
  @Nullable Revision minimumFor(String key) {
    return leaderKeys.size() >= MAX_LEADER_KEYS || leaderKeys.contains(key) ? null : newest.get();
  }
}
