package io.quorate.http.watch;

import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpMethod;
import io.quorate.activity.Subject;
import io.quorate.core.data.Key;
import io.quorate.core.data.Revision;
import io.quorate.core.feed.WatchedKeys;
import io.quorate.http.exchange.Exchange;
import io.quorate.http.text.AcceptHeader;
import io.quorate.http.text.Parameters;
import io.quorate.http.text.PercentEncoding;
import io.quorate.http.text.Query;
import io.quorate.http.text.QueryParameter;
import io.quorate.http.text.ValidationErrors;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * The parameters of a watch.
 *
 * @param subject the keys as the activity report names them; a list by its common prefix
 * @param after the watch starts after this revision; empty for new writes only
 * @param heartbeatNanos the longest silence that the client accepts
 * @param dryRun whether to report only where the watch would start
 * @param eventSource whether the client names the type of the stream, as {@code EventSource} does
 */
record WatchRequest(
    WatchedKeys keys,
    Subject subject,
    Optional<Revision> after,
    long heartbeatNanos,
    boolean dryRun,
    boolean eventSource) {

  private static final String LAST_EVENT_ID = "Last-Event-ID";

  private static final long MIN_HEARTBEAT_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

  static WatchRequest of(Exchange exchange, ValidationErrors errors) {
    Query query = exchange.request().query();
    boolean listed = exchange.request().method().equals(HttpMethod.POST);
    WatchedKeys keys = listed ? listedKeys(exchange, errors) : keys(query, errors);
    Optional<Revision> from = Parameters.revision(query, QueryParameter.FROM, errors);
    Optional<Revision> after = Parameters.revision(query, QueryParameter.AFTER, errors);
    if (from.isPresent() && after.isPresent()) {
      errors.badRequest("from and after both say where the watch starts; send one of them");
    }
    Optional<Revision> start =
        lastEventId(exchange, errors).or(() -> after).or(() -> from.map(WatchRequest::before));
    return new WatchRequest(
        keys,
        new Subject(keys.commonPrefix(), !query.has(QueryParameter.KEY)),
        start,
        heartbeatNanos(query, errors),
        listed && Parameters.flag(query, QueryParameter.DRY_RUN, errors),
        !listed
            && AcceptHeader.prefersEvents(
                exchange.request().headers().getAll(HttpHeaderNames.ACCEPT)));
  }

  private static WatchedKeys listedKeys(Exchange exchange, ValidationErrors errors) {
    if (exchange.request().query().has(QueryParameter.KEY)
        || exchange.request().query().has(QueryParameter.PREFIX)) {
      errors.badRequest("key and prefix are parameters of GET; with POST, list them in the body");
    }
    return WatchedKeysParser.parse(exchange.body(), errors);
  }

  private static WatchedKeys keys(Query query, ValidationErrors errors) {
    if (!query.has(QueryParameter.KEY)) {
      return WatchedKeys.withPrefix(Parameters.keyOrPrefix(query, QueryParameter.PREFIX, errors));
    }
    Key key = Parameters.keyOrPrefix(query, QueryParameter.KEY, errors);
    if (key.bytes().length == 0 || query.has(QueryParameter.PREFIX)) {
      errors.badRequest("key takes one key, which is not empty, and excludes prefix");
    }
    return WatchedKeys.only(key);
  }

  private static long heartbeatNanos(Query query, ValidationErrors errors) {
    String text = query.parameter(QueryParameter.HEARTBEAT, errors);
    long nanos = text.isEmpty() ? Long.MAX_VALUE : Parameters.parseTimeout(text).orElse(0);
    return nanos >= MIN_HEARTBEAT_NANOS
        ? nanos
        : errors.badRequest(
            "heartbeat=" + PercentEncoding.excerpt(text) + ": heartbeat takes 100ms to 1h", 0L);
  }

  /** The header overrides {@code from}, because the URL stays the same on every reconnect. */
  private static Optional<Revision> lastEventId(Exchange exchange, ValidationErrors errors) {
    List<String> sent = exchange.request().headers().getAll(LAST_EVENT_ID);
    if (sent.size() > 1) {
      return errors.badRequest(
          LAST_EVENT_ID + " occurs more than once; send it once", Optional.empty());
    }
    return sent.isEmpty()
        ? Optional.empty()
        : Parameters.revision(LAST_EVENT_ID, LAST_EVENT_ID + ": ", sent.get(0), errors);
  }

  /** Returns the revision just before this one. Versions start at 1, so 0 precedes all writes. */
  private static Revision before(Revision first) {
    return new Revision(first.epoch(), Math.max(0, first.version() - 1));
  }
}
