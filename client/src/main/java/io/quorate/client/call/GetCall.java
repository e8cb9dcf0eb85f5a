package io.quorate.client.call;

import io.quorate.client.CallReport;
import io.quorate.client.KeyValue;
import io.quorate.client.Revision;
import io.quorate.client.http.Request;
import io.quorate.client.http.Response;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A read of one key. */
final class GetCall implements Call<Optional<KeyValue>> {
  private static final String JSON = "application/json";

  /** Gets the bare value unless it has an expiry. */
  private static final String JSON_IF_EXPIRING = JSON + ";if=expiring";

  private final String key;
  private final Request request;
  private final @Nullable Revision minimum;
  private final Watermark watermark;

  /**
   * Prepares the read.
   *
   * @param minimum the revision that a follower must have; null to read only the leader
   */
  GetCall(String key, @Nullable Revision minimum, Watermark watermark) {
    this.key = key;
    this.request = Request.ofKey("GET", key);
    this.minimum = minimum;
    this.watermark = watermark;
  }

  @Override
  public CallReport.Kind kind() {
    return CallReport.Kind.GET;
  }

  @Override
  public CallGroup group() {
    return prefersFollower() ? CallGroup.FOLLOWER_READS : CallGroup.READS;
  }

  @Override
  public boolean prefersFollower() {
    return minimum != null;
  }

  @Override
  public Request request(Attempts attempts) {
    Request read =
        minimum != null && attempts.isAtFollower() && !attempts.route().leader()
            ? request
                .withParameter("consistency", "local")
                .withParameter("min_version", minimum.toString())
            : request.withParameter("consistency", "confirmed");
    // A proxy may alter the entity tag, and a bare value could not be told from the proxy's own
    // page.
    return read.withHeader("Accept", attempts.isDirect() ? JSON_IF_EXPIRING : JSON);
  }

  @Override
  @SuppressWarnings("NullableOptional") // null means another attempt
  public @Nullable Optional<KeyValue> onResponse(Response raw, Attempts attempts) {
    if (raw.status() == 200
        && raw.header("content-type").equals("application/octet-stream")
        && attempts.isDirect()) {
      Revision revision = Results.tryParseRevision(raw.header("etag"));
      if (revision != null) {
        return found(Access.get().newEntry(key, raw.body(), revision));
      }
    }
    DecodedResponse response = ResponseShape.VALUE.decode(raw);
    boolean refusedByFollower =
        attempts.isAtFollower() && raw.status() != 200 && raw.status() != 404;
    if (!attempts.accept(response) || refusedByFollower) {
      return null;
    }
    if (raw.status() == 404) {
      watermark.onAbsent(response.json());
      return Optional.empty();
    }
    return found(Results.entry(response.result()));
  }

  private Optional<KeyValue> found(KeyValue entry) {
    watermark.advanceTo(entry.revision());
    return Optional.of(entry);
  }
}
