package io.quorate.http.events;

import io.quorate.command.Durations;
import io.quorate.core.data.Key;
import io.quorate.events.ClusterEvents;
import io.quorate.http.exchange.Route;
import io.quorate.http.text.Parameters;
import io.quorate.http.text.Query;
import io.quorate.http.text.QueryParameter;
import io.quorate.http.text.ValidationErrors;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The parameters of a request for events.
 *
 * @param windowMillis how far back the response goes
 * @param keys whose audited writes are requested; null for the events of the cluster
 */
record EventsRequest(
    long windowMillis, int limit, boolean timeline, boolean local, @Nullable AuditedKeys keys) {

  private static final int DEFAULT_LIMIT = 200;
  private static final int MAX_LIMIT = 1_000;

  /** Longer than any process runs. */
  private static final long UNLIMITED_MILLIS = TimeUnit.DAYS.toMillis(10_000);

  static EventsRequest of(Query query, ValidationErrors errors) {
    var request =
        new EventsRequest(
            parseSince(query, errors),
            Parameters.limit(query, DEFAULT_LIMIT, MAX_LIMIT, errors),
            Parameters.flag(query, QueryParameter.TIMELINE, errors),
            Parameters.flag(query, QueryParameter.LOCAL, errors),
            parseKeys(query, errors));
    if (request.timeline() && request.keys() != null) {
      errors.badRequest("audited writes have no timeline; leave out timeline, or key and prefix");
    }
    return request;
  }

  private static long parseSince(Query query, ValidationErrors errors) {
    String text = query.parameter(QueryParameter.SINCE, errors);
    long millis = text.isEmpty() ? UNLIMITED_MILLIS : Durations.millis(text);
    if (millis <= 0) {
      errors.invalid("since", text, "a number above 0 with its unit, such as 30s or 10m");
    }
    return Math.min(millis, UNLIMITED_MILLIS);
  }

  private static @Nullable AuditedKeys parseKeys(Query query, ValidationErrors errors) {
    Key key = Parameters.keyOrPrefix(query, QueryParameter.KEY, errors);
    Key prefix = Parameters.keyOrPrefix(query, QueryParameter.PREFIX, errors);
    if (!query.has(QueryParameter.KEY)) {
      return query.has(QueryParameter.PREFIX) ? new AuditedKeys(prefix, true) : null;
    }
    if (query.has(QueryParameter.PREFIX)) {
      errors.badRequest("key and prefix exclude each other; send one of them");
    } else if (key.bytes().length == 0) {
      errors.badRequest("key is empty; give it a value or leave it out");
    }
    return new AuditedKeys(key, false);
  }

  /** How much of each node's history the response needs. */
  private long historyMillis() {
    return local || keys != null ? windowMillis : windowMillis + ClusterEvents.RELATED_MILLIS;
  }

  /** A list of writes says when a member was last removed, however long ago that was. */
  long ownHistoryMillis() {
    return keys == null ? historyMillis() : UNLIMITED_MILLIS;
  }

  /** The request for another member's part. Outages follow from the roles in its timeline. */
  String memberTarget() {
    return Route.EVENTS.path()
        + "?local=true&since="
        + historyMillis()
        + "ms&"
        + (keys == null
            ? "timeline=true&limit=" + MAX_LIMIT
            : keys.parameter() + "&limit=" + limit);
  }
}
