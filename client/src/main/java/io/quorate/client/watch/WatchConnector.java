package io.quorate.client.watch;

import io.quorate.client.HistoryGoneException;
import io.quorate.client.RejectedException;
import io.quorate.client.Revision;
import io.quorate.client.call.Caller;
import io.quorate.client.call.DecodedResponse;
import io.quorate.client.call.ResponseShape;
import io.quorate.client.http.Request;
import io.quorate.client.http.StreamedResponse;
import java.io.IOException;
import java.time.Duration;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Sends the requests of watches, in a form that the node accepts. Blocking and thread-safe. */
final class WatchConnector {
  private static final String HEARTBEAT = "1s";

  /** A node that misses this many seconds of heartbeats counts as failed. */
  static final Duration MAX_SILENCE = Duration.ofSeconds(4);

  /**
   * Where a watch starts.
   *
   * @param epoch the newest one known at that time
   */
  record Start(Revision after, long epoch) {
    Start {
      epoch = Math.max(epoch, after.epoch());
    }
  }

  /**
   * An open connection.
   *
   * @param widened whether it also has the events of keys that were not requested
   */
  record Source(
      Caller.Attempt attempt,
      StreamedResponse response,
      EventReader reader,
      Start start,
      boolean widened) {}

  private final WatchPlacement placement;
  private volatile boolean listsRefused;

  WatchConnector(Caller caller, Duration timeout) {
    this.placement = new WatchPlacement(caller, timeout);
  }

  /** Whether the last list of filters was refused as such, as by a proxy. */
  boolean listsRefused() {
    return listsRefused;
  }

  /** Opens a stream of at least these keys; with {@code after} null, of their new writes. */
  Source open(Set<WatchFilter> filters, @Nullable Revision after) {
    WatchFilter first = filters.iterator().next();
    return placement.place(
        first,
        after,
        (attempt, start) ->
            filters.size() == 1
                ? stream(attempt, first.toGet(), start, false)
                : streamList(attempt, filters, start));
  }

  /** Fails as {@link #open} would, but leaves no stream open. */
  Start check(WatchFilter filter, @Nullable Revision after) {
    return placement.place(filter, after, (attempt, start) -> dryRun(attempt, filter, start));
  }

  /** Makes the next request choose its node afresh. */
  void onLost(Source source) {
    source.attempt().abandonNode();
    placement.onStreamLost();
  }

  /** Makes the next requests prefer other nodes. */
  void onLag(Source source) {
    placement.onLag(source.attempt().route());
  }

  private @Nullable Start dryRun(
      Caller.Attempt attempt, WatchFilter filter, @Nullable Revision after) throws IOException {
    Request dryRun =
        resuming(WatchFilter.toPost(Set.of(filter)).withParameter("dry_run", "true"), after);
    DecodedResponse response = attempt.send(dryRun, ResponseShape.WATCH_START);
    if (response != null && response.status() == 200) {
      listsRefused = false;
      return new Start(Revision.parse(response.json().getString("after", "")), attempt.epoch());
    }
    if (response != null && response.status() == 410) {
      throw new HistoryGoneException(response.describe(), response.code());
    }
    Source source = stream(attempt, filter.toGet(), after, false);
    if (source == null) {
      return null;
    }
    source.response().close();
    listsRefused = response != null;
    return source.start();
  }

  private @Nullable Source streamList(
      Caller.Attempt attempt, Set<WatchFilter> filters, @Nullable Revision after)
      throws IOException {
    boolean refused = false;
    Source source = null;
    try {
      source = stream(attempt, WatchFilter.toPost(filters), after, false);
    } catch (RejectedException rejected) {
      // If the keys or the token are at fault, the next request fails, too.
      refused = true;
    }
    if (source == null) {
      source = stream(attempt, WatchFilter.covering(filters).toGet(), after, true);
    }
    if (source != null) {
      listsRefused = refused;
    }
    return source;
  }

  private static @Nullable Source stream(
      Caller.Attempt attempt, Request request, @Nullable Revision after, boolean widened)
      throws IOException {
    StreamedResponse response =
        attempt.open(
            resuming(request.withParameter("heartbeat", HEARTBEAT), after),
            "text/event-stream",
            MAX_SILENCE);
    if (response == null) {
      return null;
    }
    try {
      EventReader reader = new EventReader(response.body());
      // The first step is a comment that says where the watch starts.
      Start start = new Start(reader.next().position(), attempt.epoch());
      return new Source(attempt, response, reader, start, widened);
    } catch (IOException ended) {
      response.close();
      throw ended;
    }
  }

  private static Request resuming(Request request, @Nullable Revision after) {
    return after == null ? request : request.withHeader("Last-Event-ID", after.toString());
  }
}
