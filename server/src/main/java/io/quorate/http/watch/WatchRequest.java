package io.quorate.http.watch;

import io.quorate.core.data.Key;
import io.quorate.core.data.Revision;
import io.quorate.http.exchange.Exchange;
import io.quorate.http.text.Faults;
import io.quorate.http.text.Parameters;
import java.util.List;
import java.util.Optional;

/**
 * What a GET of the watch asks for.
 *
 * @param prefix of the keys; empty where it is left out
 * @param after the watch begins after this version; empty for new writes only
 */
record WatchRequest(Key prefix, Optional<Revision> after) {

  private static final String LAST_EVENT_ID = "Last-Event-ID";

  static WatchRequest of(Exchange exchange, Faults faults) {
    Key prefix = Parameters.bound(exchange.query(), "prefix", faults);
    Optional<Revision> from = Parameters.token(exchange.query(), "from", faults);
    Optional<Revision> last = lastEventId(exchange, faults);
    return new WatchRequest(prefix, last.or(() -> from.map(WatchRequest::before)));
  }

  /** It takes precedence over {@code from} in the URL, which is the same at each reconnection. */
  private static Optional<Revision> lastEventId(Exchange exchange, Faults faults) {
    List<String> sent = exchange.headers().getAll(LAST_EVENT_ID);
    if (sent.size() > 1) {
      return faults.badRequest(
          LAST_EVENT_ID + " occurs more than once; send it once", Optional.empty());
    }
    return sent.isEmpty()
        ? Optional.empty()
        : Parameters.token(LAST_EVENT_ID, LAST_EVENT_ID + ": ", sent.get(0), faults);
  }

  /**
   * The token just before this one. No version is 0, so nothing is between 0 and the first version.
   */
  private static Revision before(Revision first) {
    return new Revision(first.epoch(), Math.max(0, first.version() - 1));
  }
}
