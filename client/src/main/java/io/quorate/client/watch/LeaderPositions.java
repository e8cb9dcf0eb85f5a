package io.quorate.client.watch;

import io.quorate.client.Revision;
import io.quorate.client.call.Caller;
import io.quorate.client.call.DecodedResponse;
import io.quorate.client.call.ResponseShape;
import io.quorate.client.http.JsonObject;
import io.quorate.client.http.Request;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Tells the live copies of a client who leads, and how far the writes go. Copies that lose a stream
 * together share a request. Blocking and thread-safe.
 */
final class LeaderPositions {
  private static final Request STATUS = Request.get("/v1/status?leader=true");

  /** The leader has every write of this leadership up to the version {@code through}. */
  record Leadership(String id, long epoch, long through) {
    static Leadership of(JsonObject json) {
      return new Leadership(
          json.getString("id", ""), json.getLong("epoch", 0), json.getLong("through", -1));
    }
  }

  /**
   * What a serving leader has reported.
   *
   * @param incarnation changes if the leader has lost its data; a cluster in memory may then use
   *     the epoch again
   * @param lastVersion no reader has seen a later write before {@code requestedNanos}
   * @param lineage the leader's own leadership, then those that it continues; empty if unknown
   */
  record Position(
      long epoch,
      String incarnation,
      long lastVersion,
      long requestedNanos,
      List<Leadership> lineage) {
    boolean hasSameLeader(Position other) {
      return epoch == other.epoch && incarnation.equals(other.incarnation);
    }

    /** Whether this leader has all that a copy at this version has got from an earlier leader. */
    boolean inherits(Position earlier, long version) {
      if (earlier.lineage.isEmpty()) {
        return false;
      }
      String id = earlier.lineage.get(0).id();
      return lineage.stream().anyMatch(each -> each.id().equals(id) && each.through() >= version);
    }

    /** Whether the write is of an earlier epoch, and not known to have survived the failover. */
    boolean mayLack(Revision write) {
      return write.epoch() < epoch
          && lineage.stream()
              .noneMatch(
                  each -> each.epoch() == write.epoch() && each.through() >= write.version());
    }

    boolean isAfter(Position other) {
      return requestedNanos - other.requestedNanos > 0;
    }
  }

  private final Caller caller;
  private final Duration timeout;
  private volatile @Nullable Position latest;

  LeaderPositions(Caller caller, Duration timeout) {
    this.caller = caller;
    this.timeout = timeout;
  }

  /** A position of any age. */
  Position earlier() {
    Position known = latest;
    return known != null ? known : now();
  }

  /** A position that was requested after this time. */
  Position since(long nanos) {
    Position known = latest;
    return known != null && known.requestedNanos() - nanos > 0 ? known : now();
  }

  Position now() {
    Position found = caller.call(timeout, null, LeaderPositions::request);
    latest = found;
    return found;
  }

  private static @Nullable Position request(Caller.Attempt attempt) throws IOException {
    long nanos = System.nanoTime();
    DecodedResponse response = attempt.send(STATUS, ResponseShape.STATUS);
    if (response == null) {
      return null;
    }
    JsonObject status = response.result();
    if (status.getString("role", "").equals("leader") && status.getBoolean("serving", true)) {
      return new Position(
          status.getLong("epoch", 0),
          status.getString("incarnation", ""),
          status.getLong("last_version", 0),
          nanos,
          status.getObjects("lineage").stream().map(Leadership::of).toList());
    }
    attempt.abandonNode();
    return null;
  }
}
