package io.quorate.http.watch;

import io.quorate.core.data.Key;
import io.quorate.core.data.Revision;
import io.quorate.http.exchange.Exchange;
import io.quorate.http.text.Parameters;
import io.quorate.http.text.ValidationErrors;
import java.util.List;
import java.util.Optional;

/**
 * The parameters of a watch.
 *
 * @param prefix the key prefix; empty if omitted
 * @param after the watch starts after this revision; empty for new writes only
 */
record WatchRequest(Key prefix, Optional<Revision> after) {

  private static final String LAST_EVENT_ID = "Last-Event-ID";

  static WatchRequest of(Exchange exchange, ValidationErrors errors) {
    Key prefix = Parameters.keyOrPrefix(exchange.query(), "prefix", errors);
    Optional<Revision> from = Parameters.revision(exchange.query(), "from", errors);
    Optional<Revision> last = lastEventId(exchange, errors);
    return new WatchRequest(prefix, last.or(() -> from.map(WatchRequest::before)));
  }

  /** The header overrides {@code from}, because the URL stays the same on every reconnect. */
  private static Optional<Revision> lastEventId(Exchange exchange, ValidationErrors errors) {
    List<String> sent = exchange.headers().getAll(LAST_EVENT_ID);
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
