package io.quorate.client.call;

import io.quorate.client.Revision;
import io.quorate.client.http.JsonObject;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.LongConsumer;

/** What a follower must have, so that this client's reads never go back in time. Thread-safe. */
final class Watermark {
  /** The newest revision that this client has written or read. */
  private final AtomicReference<Revision> newest = new AtomicReference<>(Revision.NONE);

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

  /** Takes the response of a read that has found a key absent. */
  void onAbsent(JsonObject response) {
    Revision revision = Results.tryParseRevision(response.getString("revision", ""));
    if (revision != null) {
      advanceTo(revision);
    }
  }

  Revision minimum() {
    return Objects.requireNonNull(newest.get());
  }
}
