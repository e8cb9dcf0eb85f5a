package io.quorate.http.watch;

import io.netty.buffer.Unpooled;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.util.AsciiString;
import io.quorate.access.Client;
import io.quorate.access.Credentials;
import io.quorate.activity.ActivitySampler;
import io.quorate.activity.Interval;
import io.quorate.activity.Subject;
import io.quorate.core.data.Revision;
import io.quorate.error.ErrorCode;
import io.quorate.http.access.AccessControl;
import io.quorate.http.exchange.Action;
import io.quorate.http.exchange.AsyncResponse;
import io.quorate.http.exchange.EmptyBodyParts;
import io.quorate.http.exchange.Exchange;
import io.quorate.http.exchange.HttpOptions;
import io.quorate.http.exchange.Problem;
import io.quorate.http.exchange.Response;
import io.quorate.http.exchange.SampledExchange;
import io.quorate.http.text.JsonText;
import io.quorate.http.text.ValidationErrors;
import io.quorate.replication.api.BodyParts;
import io.quorate.replication.api.EventTexts;
import io.quorate.replication.api.Replica;
import io.quorate.replication.api.WatchStart;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import java.util.concurrent.CompletionStage;
import java.util.function.IntConsumer;

/** Streams confirmed writes as server-sent events. The connection serves no further requests. */
public final class WatchAction implements Action {

  /** Half of what nginx accepts by default. */
  public static final int MAX_BODY_BYTES = 512 << 10;

  /** Disables nginx's buffering, even with compression on. */
  private static final AsciiString UNBUFFERED =
      Response.field(AsciiString.cached("x-accel-buffering"), "no");

  private static final AsciiString BEFORE_BATCH = AsciiString.cached("before-batch");

  private final Replica replica;
  private final HttpOptions.Watching options;
  private final Credentials credentials;
  private final WatchLimiter limiter;
  private final EventTexts texts;
  private final ActivitySampler sampler;

  /**
   * @param texts cache of encoded events, shared by all watches of this node
   */
  public WatchAction(
      Replica replica,
      HttpOptions.Watching options,
      Credentials credentials,
      WatchLimiter limiter,
      EventTexts texts,
      ActivitySampler sampler) {
    this.replica = replica;
    this.options = options;
    this.credentials = credentials;
    this.limiter = limiter;
    this.texts = texts;
    this.sampler = sampler;
  }

  @Override
  public void handle(Exchange exchange) {
    ValidationErrors errors = new ValidationErrors();
    WatchRequest request = WatchRequest.of(exchange, errors);
    if (errors.any()) {
      exchange.refuse(errors);
    } else if (!exchange.request().login().covers(request.keys().commonPrefix())) {
      exchange.respond(AccessControl.outsidePrefix(exchange));
    } else if (exchange.request().isHead()) {
      exchange.respond(events(EmptyBodyParts.INSTANCE));
    } else {
      if (exchange instanceof SampledExchange sampled) {
        sampled.countWatch(request.subject());
      }
      AsyncResponse.then(
          exchange,
          limiter.acquire(),
          acquired ->
              acquired.ifPresentOrElse(
                  permit -> begin(exchange, request, permit), () -> refuse(exchange)));
    }
  }

  private void refuse(Exchange exchange) {
    exchange.refuse(
        Problem.of(
            ErrorCode.TOO_MANY_WATCHES,
            options.maxWatches() + " watches are open, which is the limit"));
  }

  private void begin(Exchange exchange, WatchRequest request, WatchLimiter.Permit permit) {
    long keyBytes =
        exchange.request().method().equals(HttpMethod.POST) ? request.keys().footprintBytes() : 0;
    if (!permit.reserve(keyBytes, exchange.traffic())) {
      permit.release();
      exchange.refuse(
          Problem.of(
              ErrorCode.WATCH_KEYS_FULL,
              "the keys of open watches fill their share of the heap; watch prefixes, or increase the heap"));
      return;
    }
    long heartbeatNanos = Math.min(request.heartbeatNanos(), options.heartbeatNanos());
    CompletionStage<WatchStart> starting =
        replica.node().watch(request.after().orElse(null), request.keys(), heartbeatNanos, texts);
    starting.whenComplete(
        (start, failure) -> {
          if (!(start instanceof WatchStart.Started)) {
            permit.release();
          }
        });
    AsyncResponse.respond(
        exchange, starting, start -> toResponse(exchange, request, start, permit));
  }

  private Response toResponse(
      Exchange exchange, WatchRequest request, WatchStart start, WatchLimiter.Permit permit) {
    if (start instanceof WatchStart.Started begun) {
      if (request.dryRun()) {
        begun.stream().close();
        permit.release();
        return Response.json(
            JsonText.object(json -> json.writeStringField("after", begun.after().toString())));
      }
      Runnable unregister =
          credentials.onRevocation(
              exchange.request().login(),
              () ->
                  begun.stream().end(ErrorCode.UNAUTHENTICATED, "the client's token was revoked"));
      var parts =
          new WatchEvents(
              begun.stream(),
              begun.after(),
              request,
              exchange.loop(),
              permit,
              meter(request.subject(), exchange.client()),
              unregister);
      if (request.after().isEmpty() || begun.after().equals(begun.boundary())) {
        return events(parts);
      }
      String before = Objects.toString(begun.boundary(), "unknown");
      return events(parts).with(Response.field(BEFORE_BATCH, before));
    }
    return start instanceof WatchStart.Gone lost
        ? gone(lost.oldest()).toResponse()
        : noLeader(request);
  }

  /** Samples the bytes of a watch, which may have been opened long before the sampling began. */
  private IntConsumer meter(Subject watched, Client client) {
    ActivitySampler samples = sampler; // the meter must not retain a role that has ended
    return bytes -> {
      Interval interval = samples.current();
      if (interval != null) {
        interval.addWatchBytes(watched, client, bytes);
      }
    };
  }

  /** {@code EventSource} gives up after an error status, but reconnects after an empty stream. */
  private static Response noLeader(WatchRequest request) {
    String reason =
        "this node has had no working leader since it started, so it cannot tell which writes are"
            + " new; try again, or try another node";
    return request.eventSource()
        ? Response.of(
                HttpResponseStatus.OK,
                Response.EVENTS,
                Unpooled.copiedBuffer(": " + reason + "\n", StandardCharsets.UTF_8))
            .closing()
        : Problem.of(ErrorCode.NOT_LEADING, reason).toResponse();
  }

  /**
   * Creates an event stream response. The connection is closed afterwards, because a pipelined
   * request would wait forever.
   */
  public static Response events(BodyParts parts) {
    return Response.ofParts(Response.EVENTS, parts).with(UNBUFFERED).closing();
  }

  private static Problem gone(Revision oldest) {
    return Problem.of(
            ErrorCode.GONE,
            "this node no longer has every write since then; try another node, or read the keys"
                + " and then watch with from="
                + oldest
                + ", the oldest version that it has, or without from= and Last-Event-ID for new"
                + " writes only")
        .revision("oldest", oldest);
  }
}
