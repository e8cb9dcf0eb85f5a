package io.quorate.http.watch;

import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.util.AsciiString;
import io.quorate.access.Credentials;
import io.quorate.core.data.Revision;
import io.quorate.http.exchange.Action;
import io.quorate.http.exchange.Response;
import io.quorate.http.exchange.AsyncResponse;
import io.quorate.http.exchange.Exchange;
import io.quorate.http.exchange.HttpOptions;
import io.quorate.http.exchange.NoParts;
import io.quorate.http.exchange.Problem;
import io.quorate.http.text.Faults;
import io.quorate.replication.api.BodyParts;
import io.quorate.replication.api.EventTexts;
import io.quorate.replication.api.Replica;
import io.quorate.replication.api.WatchStart;
import java.util.concurrent.CompletionStage;

/**
 * Sends confirmed writes as server-sent events, as they come. The connection serves nothing else
 * from then on.
 */
public final class WatchAction implements Action {

  /** Makes nginx pass on each event as it comes, even if it compresses. */
  private static final AsciiString UNBUFFERED =
      Response.field(AsciiString.cached("x-accel-buffering"), "no");

  private final Replica replica;
  private final HttpOptions.Watching options;
  private final Credentials credentials;
  private final WatchLimiter places;
  private final EventTexts texts;

  /**
   * @param texts texts of events, shared by all watches of this node
   */
  public WatchAction(
      Replica replica,
      HttpOptions.Watching options,
      Credentials credentials,
      WatchLimiter places,
      EventTexts texts) {
    this.replica = replica;
    this.options = options;
    this.credentials = credentials;
    this.places = places;
    this.texts = texts;
  }

  @Override
  public void handle(Exchange exchange) {
    Faults faults = new Faults();
    WatchRequest asked = WatchRequest.of(exchange, faults);
    if (faults.any()) {
      exchange.refuse(faults);
    } else if (exchange.isHead()) {
      exchange.respond(events(NoParts.INSTANCE));
    } else {
      AsyncResponse.then(
          exchange,
          places.take(),
          taken ->
              taken.ifPresentOrElse(
                  place -> begin(exchange, asked, place), () -> refuse(exchange)));
    }
  }

  private void refuse(Exchange exchange) {
    exchange.refuse(Problem.unavailable(options.most() + " watches are open, which is the limit"));
  }

  private void begin(Exchange exchange, WatchRequest asked, WatchLimiter.Place place) {
    CompletionStage<WatchStart> starting =
        replica
            .node()
            .watch(asked.after().orElse(null), asked.prefix(), options.heartbeatNanos(), texts);
    starting.whenComplete(
        (start, failure) -> {
          if (!(start instanceof WatchStart.Begun)) {
            place.leave();
          }
        });
    AsyncResponse.answer(exchange, starting, start -> answer(exchange, start, place));
  }

  private Response answer(Exchange exchange, WatchStart start, WatchLimiter.Place place) {
    if (start instanceof WatchStart.Begun begun) {
      Runnable forget =
          credentials.whileInForce(
              exchange.login(), () -> begun.stream().end("the token of the client is gone"));
      return events(new WatchEvents(begun.stream(), begun.after(), exchange.loop(), place, forget));
    }
    return gone(((WatchStart.Gone) start).oldest()).toResponse();
  }

  /** Closes the connection afterwards: a later request on it would wait forever. */
  public static Response events(BodyParts parts) {
    return Response.ofParts(Response.EVENTS, parts).with(UNBUFFERED).closing();
  }

  private static Problem gone(Revision oldest) {
    return Problem.of(
            HttpResponseStatus.GONE,
            "this node no longer has every write since then; try another node, or read the keys"
                + " and then watch with from="
                + oldest
                + ", the oldest version that it has, or without from= and Last-Event-ID for new"
                + " writes only")
        .token("oldest", oldest);
  }
}
