package io.quorate.http.wire;

import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPromise;
import io.netty.channel.EventLoop;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.LastHttpContent;
import io.netty.util.ReferenceCountUtil;
import io.quorate.http.access.AccessControl;
import io.quorate.http.access.AuditLog;
import io.quorate.http.exchange.Caller;
import io.quorate.http.exchange.Connection;
import io.quorate.http.exchange.ConnectionActivity;
import io.quorate.http.exchange.Exchange;
import io.quorate.http.exchange.FastPathRequest;
import io.quorate.http.exchange.HttpCounts;
import io.quorate.http.exchange.HttpOptions;
import io.quorate.http.exchange.LoopTurns;
import io.quorate.http.exchange.Problem;
import io.quorate.http.exchange.Request;
import io.quorate.http.exchange.Response;
import io.quorate.http.exchange.SampledExchange;
import io.quorate.http.exchange.WaitBudget;
import io.quorate.http.request.CurrentRoutes;
import io.quorate.http.request.HeadValidator;
import io.quorate.http.request.RequestDecoder;
import java.util.concurrent.RejectedExecutionException;
import org.jspecify.annotations.Nullable;

/**
 * Writes a connection's responses in request order, and decides when the connection closes. Pauses
 * reading while too many requests or response bytes are pending, while a request waits for its
 * turn, or while the client is not reading.
 *
 * <p>Wraps each request head in an {@link Exchange} for the next handlers, and passes body content
 * on unchanged. A {@link FastPathRequest} is dispatched directly. Responses that complete during a
 * read are flushed together when the read completes, and later ones once per event loop iteration.
 * Completing a response never resumes reading synchronously, because the caller may be in the
 * middle of a state change.
 */
public final class HttpPipeliningHandler extends ChannelDuplexHandler implements Connection {

  private final RequestDecoder decoder;
  private final ConnectionActivity traffic;
  private final Caller caller;
  private final AccessControl guard;
  private final NodeLoad nodeLoad;
  private final LoopTurns turns;
  private final RequestDispatcher dispatcher;
  private final PipelinePacer pacer;
  private final ConnectionLoad load;
  private final PendingRequests pending;
  private final HttpCounts counts;
  private @Nullable ChannelHandlerContext context;

  /** The newest request, until its body is complete. */
  private @Nullable Exchange receiving;

  private final ResponseWriter writer;

  private final Runnable drain = this::drain;

  /** Null unless the connection was accepted beyond the limit. */
  private @Nullable ExcessConnectionHandler excess;

  private boolean readingBatch;
  private boolean drainScheduled;

  /** Whether no further request is accepted. The connection closes after the last pending one. */
  private boolean closing;

  /** Whether the client has shut down its output. */
  private boolean inputShutdown;

  /** Whether all further input is discarded. */
  private boolean ignoresInput;

  public HttpPipeliningHandler(
      RequestDecoder decoder,
      ConnectionActivity traffic,
      Caller caller,
      AccessControl guard,
      NodeLoad nodeLoad,
      CurrentRoutes currentRoutes,
      LoopTurns turns,
      ResponseHeadEncoder framing,
      HttpOptions options,
      HttpCounts counts) {
    this.decoder = decoder;
    this.traffic = traffic;
    this.caller = caller;
    this.guard = guard;
    this.nodeLoad = nodeLoad;
    this.turns = turns;
    this.dispatcher = new RequestDispatcher(currentRoutes, turns, () -> scheduleDrain(context()));
    this.pacer = new PipelinePacer(turns.pipelines(), this::serve);
    this.load = new ConnectionLoad(nodeLoad, traffic, options.timeouts().responseNanos());
    this.pending = new PendingRequests(options.load().maxPipelinedRequests());
    this.counts = counts;
    this.writer = new ResponseWriter(framing, traffic, load, this::onStreamEnd);
  }

  @Override
  public void handlerAdded(ChannelHandlerContext ctx) {
    context = ctx;
  }

  @Override
  public void channelRead(ChannelHandlerContext ctx, Object message) {
    readingBatch = true;
    if (ignoresInput || (closing && startsRequest(message))) {
      ignoresInput = true;
      ReferenceCountUtil.release(message);
      return;
    }
    traffic.countPart();
    if (startsRequest(message) && !traffic.isUsedByLeader()) {
      pacer.onRequest();
    }
    if (message instanceof FastPathRequest complete) {
      Exchange exchange = begin(complete.request());
      exchange.match(complete.match());
      exchange.body(complete.body());
      dispatchFastPath(exchange);
      pauseIfDue(ctx);
      return;
    }
    if (message instanceof HttpRequest head) {
      onHead(ctx, head);
      return;
    }
    if (message instanceof LastHttpContent) {
      receiving = null;
    }
    ctx.fireChannelRead(message);
    pauseIfDue(ctx);
  }

  private Exchange begin(Request request) {
    Exchange exchange =
        counts.activity.current() == null
            ? new Exchange(this, request)
            : new SampledExchange(this, request, counts.activity);
    pending.add(exchange);
    return exchange;
  }

  private void onHead(ChannelHandlerContext ctx, HttpRequest head) {
    Exchange exchange = begin(decoder.classify(head));
    closing = !exchange.request().keepAlive();
    receiving = exchange;
    Problem invalid = HeadValidator.validate(head);
    if (invalid == null) {
      ctx.fireChannelRead(exchange);
    } else {
      exchange.respond(invalid.outcome(Problem.Outcome.NOT_APPLIED).toResponse().closing());
    }
  }

  void checkFastPathWith(ExcessConnectionHandler handler) {
    excess = handler;
  }

  private void dispatchFastPath(Exchange request) {
    if (!guard.refuses(request, false) && (excess == null || excess.admits(request))) {
      Problem refusal = nodeLoad.refusal(request);
      if (refusal == null) {
        dispatcher.dispatchReceived(request);
      } else {
        request.refuse(refusal);
      }
    }
  }

  private static boolean startsRequest(Object message) {
    return message instanceof FastPathRequest || message instanceof HttpRequest;
  }

  private void pauseIfDue(ChannelHandlerContext ctx) {
    if (receiving == null && mustPause(ctx)) {
      decoder.pause();
      ctx.channel().config().setAutoRead(false);
    }
  }

  private boolean mustPause(ChannelHandlerContext ctx) {
    return pending.isFull()
        || dispatcher.isDeferring()
        || pacer.mustPause()
        || traffic.awaitsDisk()
        || !writer.isWritable(ctx);
  }

  @Override
  public void channelReadComplete(ChannelHandlerContext ctx) {
    readingBatch = false;
    flushResponses(ctx);
    pacer.onReadEnded();
    if (decoder.isPaused() && !mustPause(ctx)) {
      scheduleDrain(ctx);
    }
    // Not passed on: no later handler needs the event, and Netty would visit each to find out.
  }

  @Override
  public void channelWritabilityChanged(ChannelHandlerContext ctx) {
    if (ctx.channel().isWritable() && decoder.isPaused()) {
      scheduleDrain(ctx);
    }
    writer.resumeParts();
    ctx.fireChannelWritabilityChanged();
  }

  @Override
  public void userEventTriggered(ChannelHandlerContext ctx, Object event) {
    if (event instanceof ChannelInputShutdownEvent) {
      if (receiving != null && receiving.response() == null) {
        pending.remove(receiving);
        receiving = null;
        ignoresInput = true;
      }
      inputShutdown = true;
      writer.onInputShutdown();
      closeAfterLast();
      if (!pending.waitingWrites().isEmpty()) {
        // TCP cannot tell a half-close from a client that is gone, and which must get no lock.
        pending.drop();
        hangUp();
      }
    }
    ctx.fireUserEventTriggered(event);
  }

  @Override
  public void channelInactive(ChannelHandlerContext ctx) {
    ignoresInput = true;
    pending.drop();
    writer.drop();
    load.end();
    ctx.fireChannelInactive();
  }

  /** Flushes the written responses before closing. */
  @Override
  public void close(ChannelHandlerContext ctx, ChannelPromise promise) {
    writer.flush(ctx);
    ctx.close(promise);
  }

  /** Shuts down gracefully: like {@link #closeAfterLast}, but also ends an unbounded response. */
  public void stop() {
    closeAfterLast();
    writer.finishParts();
    pending.waitingWrites().forEach(Exchange::endWait);
  }

  /** Stops accepting requests, and closes the connection after the last pending response. */
  void closeAfterLast() {
    closing = true;
    ChannelHandlerContext ctx = context;
    if (ctx != null && pending.isEmpty() && !writer.isSendingParts()) {
      ignoresInput = true;
      ctx.channel().close();
    }
  }

  @Override
  public void hangUp() {
    ignoresInput = true;
    context().channel().close();
  }

  /** Whether a complete request is waiting for this node rather than for the client. */
  boolean awaitsResponse() {
    return writer.isSendingParts()
        ? writer.awaitsPart()
        : pending.size() > (receiving == null ? 0 : 1);
  }

  /** Whether response bytes are waiting in the outbound buffer. */
  boolean isSending(ChannelHandlerContext ctx) {
    return load.isSending(ctx);
  }

  @Override
  public boolean hasPendingWriteBefore(Exchange exchange) {
    return pending.hasWriteBefore(exchange);
  }

  @Override
  public long unreadBytesBefore(Exchange exchange) {
    return load.sendingBytes() + pending.heldBytesBefore(exchange);
  }

  @Override
  public EventLoop loop() {
    return context().channel().eventLoop();
  }

  @Override
  public ConnectionActivity traffic() {
    return traffic;
  }

  @Override
  public Caller caller() {
    return caller;
  }

  @Override
  public WaitBudget waits() {
    return nodeLoad.waits();
  }

  @Override
  public LoopTurns turns() {
    return turns;
  }

  RequestDispatcher dispatcher() {
    return dispatcher;
  }

  /** Discards all further input, because the request boundaries are lost. */
  void ignoreInput() {
    ignoresInput = true;
  }

  @Override
  public void complete(Exchange exchange, Response response) {
    ChannelHandlerContext ctx = context();
    if (ctx.executor().inEventLoop()) {
      try {
        completeInLoop(ctx, exchange, response);
      } catch (RuntimeException | OutOfMemoryError failure) {
        // The caller may be the core, in the middle of a step. Only this connection fails.
        ctx.fireExceptionCaught(failure);
      }
      return;
    }
    try {
      ctx.executor().execute(() -> completeInLoop(ctx, exchange, response));
    } catch (RejectedExecutionException stopped) {
      response.release();
    }
  }

  private ChannelHandlerContext context() {
    ChannelHandlerContext ctx = context;
    if (ctx == null) {
      throw new IllegalStateException("not in a pipeline");
    }
    return ctx;
  }

  private void completeInLoop(ChannelHandlerContext ctx, Exchange exchange, Response result) {
    if (exchange.response() != null) {
      result.release();
      return;
    }
    Response response = nodeLoad.limit(exchange, result);
    counts.countResponse(
        exchange.kind(), response.outcome(), exchange.operations(response.outcome()));
    if (exchange instanceof SampledExchange sampled) {
      sampled.sample(response);
    }
    if (exchange.isAudited()) {
      AuditLog.completed(exchange, response.status());
    }
    if (!ctx.channel().isActive()) {
      response.release();
      return;
    }
    pending.setResponse(exchange, response);
    ignoresInput |= response.closes();
    if (readingBatch && !dispatcher.holdsWrites()) {
      writeReadyResponses(ctx);
    } else {
      if (response.parts() != null) {
        // Many large responses may complete before the drain, and each has to see the others.
        load.setPending(pending.size(), pending.heldBytes());
      }
      scheduleDrain(ctx);
    }
  }

  @Override
  public void sendContinue() {
    ChannelHandlerContext ctx = context;
    if (ctx != null && ctx.channel().isActive()) {
      writeReadyResponses(ctx);
    }
  }

  private void scheduleDrain(ChannelHandlerContext ctx) {
    if (!drainScheduled) {
      drainScheduled = true;
      ctx.executor().execute(drain);
    }
  }

  private void drain() {
    drainScheduled = false;
    serve();
  }

  /** Writes the responses that are ready, and reads on if it may. */
  private void serve() {
    ChannelHandlerContext ctx = context;
    if (ctx == null || !ctx.channel().isActive()) {
      return;
    }
    writeReadyResponses(ctx);
    dispatcher.resume();
    flushResponses(ctx);
    if (decoder.isPaused() && !mustPause(ctx)) {
      resumeReading(ctx);
    }
  }

  private void resumeReading(ChannelHandlerContext ctx) {
    readingBatch = true;
    try {
      decoder.resume();
    } catch (Exception failure) {
      ctx.fireExceptionCaught(failure);
    }
    readingBatch = false;
    flushResponses(ctx);
    pacer.onReadEnded();
    if (!decoder.isPaused()) {
      ctx.channel().config().setAutoRead(true);
    } else if (!mustPause(ctx)) {
      scheduleDrain(ctx);
    }
  }

  private void flushResponses(ChannelHandlerContext ctx) {
    writer.flush(ctx);
    load.setPending(pending.size(), pending.heldBytes());
    load.setInput(decoder.headBytes(), decoder.bufferedBytes());
    if (load.exceedsMemory()) {
      ignoresInput = true;
      nodeLoad.onEvicted();
      LingeringCloseHandler.abort(ctx.channel());
    }
  }

  private void writeReadyResponses(ChannelHandlerContext ctx) {
    for (Exchange first = next(); first != null; first = next()) {
      Response response = first.response();
      if (response == null) {
        if (first.awaitsContinue()) {
          first.stopAwaiting();
          writer.writeContinue(ctx);
        }
        return;
      }
      pending.removeFirst(response);
      boolean last =
          response.closes()
              || !first.request().keepAlive()
              || (response.parts() != null && !first.request().isHttp11())
              || ((closing || traffic.isDraining()) && pending.isEmpty());
      writer.add(ctx, first, response, last);
      if (inputShutdown) {
        writer.onInputShutdown();
      }
      if (last) {
        closing = true;
        ignoresInput = true;
        pending.drop();
        writer.closeWhenSent(ctx);
        return;
      }
    }
  }

  /** Returns the request whose response is written next, or null. */
  private @Nullable Exchange next() {
    return writer.isSendingParts() ? null : pending.first();
  }

  private void onStreamEnd() {
    ChannelHandlerContext ctx = context;
    if (ctx != null && closing && pending.isEmpty()) {
      ignoresInput = true;
      writer.closeWhenSent(ctx);
    }
    drain();
  }
}
