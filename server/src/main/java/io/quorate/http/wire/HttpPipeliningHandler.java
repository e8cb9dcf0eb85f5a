package io.quorate.http.wire;

import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPromise;
import io.netty.channel.EventLoop;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.LastHttpContent;
import io.netty.util.ReferenceCountUtil;
import io.quorate.http.access.AuditLog;
import io.quorate.http.access.Guard;
import io.quorate.http.exchange.Response;
import io.quorate.http.exchange.Caller;
import io.quorate.http.exchange.Connection;
import io.quorate.http.exchange.Exchange;
import io.quorate.http.exchange.HttpCounts;
import io.quorate.http.exchange.HttpOptions;
import io.quorate.http.exchange.PlainRequest;
import io.quorate.http.exchange.Problem;
import io.quorate.http.exchange.Traffic;
import io.quorate.http.request.RequestDecoder;
import java.util.concurrent.RejectedExecutionException;
import org.jspecify.annotations.Nullable;

/**
 * Answers the requests of a connection in the order in which they came, and decides when the
 * connection closes. Stops reading while too many requests or too large answers wait, or while the
 * client does not read its answers.
 *
 * <p>Turns the head of each request into an {@link Exchange} for the next handlers, and passes the
 * parts of the body on as they are; a {@link PlainRequest} is dispatched at once. Answers that
 * become known while a batch is read are flushed together at its end; later ones are flushed once
 * per turn of the loop. A call that brings an answer never makes this connection read on, because
 * the caller may be in the middle of a change.
 */
@SuppressWarnings("FutureReturnValueIgnored") // what fails is seen as the channel closing
public final class HttpPipeliningHandler extends ChannelDuplexHandler implements Connection {

  private final RequestDecoder decoder;
  private final Traffic traffic;
  private final Caller caller;
  private final Guard guard;
  private final NodeLoad nodeLoad;
  private final ConnectionLoad load;
  private final OpenRequests open;
  private final HttpCounts counts;
  private @Nullable ChannelHandlerContext context;

  /** The newest request, until its body is complete. */
  private @Nullable Exchange receiving;

  private final Outgoing outgoing;

  private final Runnable drain = this::drain;
  private boolean readingBatch;
  private boolean drainScheduled;

  /** No further request is taken, and the connection is closed after the last open one. */
  private boolean lastTaken;

  /** The client sends no more. */
  private boolean readerMayBeGone;

  /** All further input is ignored. */
  private boolean ignoresInput;

  public HttpPipeliningHandler(
      RequestDecoder decoder,
      Traffic traffic,
      Caller caller,
      Guard guard,
      NodeLoad nodeLoad,
      Framing framing,
      HttpOptions options,
      HttpCounts counts) {
    this.decoder = decoder;
    this.traffic = traffic;
    this.caller = caller;
    this.guard = guard;
    this.nodeLoad = nodeLoad;
    this.load = new ConnectionLoad(nodeLoad, options.timeouts().answerNanos());
    this.open = new OpenRequests(options.maxPipelinedRequests());
    this.counts = counts;
    this.outgoing = new Outgoing(framing, traffic, load, this::endParts);
  }

  @Override
  public void handlerAdded(ChannelHandlerContext ctx) {
    context = ctx;
  }

  @Override
  public void channelRead(ChannelHandlerContext ctx, Object message) {
    readingBatch = true;
    if (ignoresInput || (lastTaken && begins(message))) {
      ignoresInput = true;
      ReferenceCountUtil.release(message);
      return;
    }
    traffic.notePart();
    if (message instanceof PlainRequest plain) {
      Exchange exchange = new Exchange(this, plain);
      open.add(exchange);
      answer(exchange);
      pauseIfDue(ctx);
      return;
    }
    if (message instanceof HttpRequest head) {
      Exchange exchange = new Exchange(this, head);
      lastTaken = !exchange.keepAlive();
      receiving = exchange;
      open.add(exchange);
      ctx.fireChannelRead(exchange);
      return;
    }
    if (message instanceof LastHttpContent) {
      receiving = null;
    }
    ctx.fireChannelRead(message);
    pauseIfDue(ctx);
  }

  private void answer(Exchange plain) {
    if (!guard.refuses(plain, false)) {
      Problem refusal = nodeLoad.refusal(plain);
      if (refusal == null) {
        DispatchHandler.dispatchReceived(plain);
      } else {
        plain.refuse(refusal);
      }
    }
  }

  private static boolean begins(Object message) {
    return message instanceof PlainRequest || message instanceof HttpRequest;
  }

  private void pauseIfDue(ChannelHandlerContext ctx) {
    if (receiving == null && mustPause(ctx)) {
      decoder.pause();
      ctx.channel().config().setAutoRead(false);
    }
  }

  private boolean mustPause(ChannelHandlerContext ctx) {
    return open.isFull() || !outgoing.isTaken(ctx);
  }

  @Override
  public void channelReadComplete(ChannelHandlerContext ctx) {
    readingBatch = false;
    flushKnown(ctx);
    if (decoder.isPaused() && !mustPause(ctx)) {
      scheduleDrain(ctx);
    }
    ctx.fireChannelReadComplete();
  }

  @Override
  public void channelWritabilityChanged(ChannelHandlerContext ctx) {
    if (ctx.channel().isWritable() && decoder.isPaused()) {
      scheduleDrain(ctx);
    }
    outgoing.goOnWithParts();
    ctx.fireChannelWritabilityChanged();
  }

  @Override
  public void userEventTriggered(ChannelHandlerContext ctx, Object event) {
    if (event instanceof ChannelInputShutdownEvent) {
      if (receiving != null && receiving.known() == null) {
        open.remove(receiving);
        receiving = null;
        ignoresInput = true;
      }
      readerMayBeGone = true;
      outgoing.readerMayBeGone();
      closeAfterLast();
    }
    ctx.fireUserEventTriggered(event);
  }

  @Override
  public void channelInactive(ChannelHandlerContext ctx) {
    ignoresInput = true;
    open.drop();
    outgoing.drop();
    load.end();
    ctx.fireChannelInactive();
  }

  /** Sends what is answered before the connection closes. */
  @Override
  public void close(ChannelHandlerContext ctx, ChannelPromise promise) {
    outgoing.flush(ctx);
    ctx.close(promise);
  }

  /** The node stops: does the same as {@link #closeAfterLast}, and ends an endless answer. */
  public void stop() {
    closeAfterLast();
    outgoing.finishParts();
  }

  /** Takes no further request, and closes the connection once the open ones are answered. */
  private void closeAfterLast() {
    lastTaken = true;
    ChannelHandlerContext ctx = context;
    if (ctx != null && open.isEmpty() && !outgoing.isSendingParts()) {
      ignoresInput = true;
      ctx.channel().close();
    }
  }

  @Override
  public void hangUp() {
    ignoresInput = true;
    context().channel().close();
  }

  /** Whether a complete request waits for this node. */
  boolean awaitsAnswer() {
    return outgoing.isSendingParts()
        ? outgoing.awaitsPart()
        : open.size() > (receiving == null ? 0 : 1);
  }

  /** Whether part of an answer is on its way to the client. */
  boolean isSending(ChannelHandlerContext ctx) {
    return load.isSending(ctx);
  }

  @Override
  public EventLoop loop() {
    return context().channel().eventLoop();
  }

  @Override
  public Traffic traffic() {
    return traffic;
  }

  @Override
  public Caller caller() {
    return caller;
  }

  /** Ignores all further input: it is no longer known where a request begins in it. */
  void ignoreInput() {
    ignoresInput = true;
  }

  @Override
  public void complete(Exchange exchange, Response answer) {
    ChannelHandlerContext ctx = context();
    if (ctx.executor().inEventLoop()) {
      completeInLoop(ctx, exchange, answer);
      return;
    }
    try {
      ctx.executor().execute(() -> completeInLoop(ctx, exchange, answer));
    } catch (RejectedExecutionException stopped) {
      answer.release();
    }
  }

  private ChannelHandlerContext context() {
    ChannelHandlerContext ctx = context;
    if (ctx == null) {
      throw new IllegalStateException("not in a pipeline");
    }
    return ctx;
  }

  private void completeInLoop(ChannelHandlerContext ctx, Exchange exchange, Response answer) {
    if (exchange.known() != null) {
      answer.release();
      return;
    }
    counts.answered(exchange.asked(), answer.outcome());
    if (exchange.isAudited()) {
      AuditLog.answered(exchange, answer.status());
    }
    if (!ctx.channel().isActive()) {
      answer.release();
      return;
    }
    open.know(exchange, answer);
    ignoresInput |= answer.closes();
    if (readingBatch) {
      writeKnown(ctx);
    } else {
      scheduleDrain(ctx);
    }
  }

  @Override
  public void askForBody() {
    ChannelHandlerContext ctx = context;
    if (ctx != null && ctx.channel().isActive()) {
      writeKnown(ctx);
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
    ChannelHandlerContext ctx = context;
    if (ctx == null || !ctx.channel().isActive()) {
      return;
    }
    writeKnown(ctx);
    flushKnown(ctx);
    if (decoder.isPaused() && !mustPause(ctx)) {
      readOn(ctx);
    }
  }

  private void readOn(ChannelHandlerContext ctx) {
    readingBatch = true;
    try {
      decoder.resume();
    } catch (Exception failure) {
      ctx.fireExceptionCaught(failure);
    }
    readingBatch = false;
    flushKnown(ctx);
    if (!decoder.isPaused()) {
      ctx.channel().config().setAutoRead(true);
    } else if (!mustPause(ctx)) {
      scheduleDrain(ctx);
    }
  }

  private void flushKnown(ChannelHandlerContext ctx) {
    outgoing.flush(ctx);
    load.open(open.size(), open.heldBytes());
  }

  private void writeKnown(ChannelHandlerContext ctx) {
    for (Exchange first = next(); first != null; first = next()) {
      Response answer = first.known();
      if (answer == null) {
        if (first.awaitsContinue()) {
          first.stopAwaiting();
          outgoing.goOn(ctx);
        }
        return;
      }
      open.removeFirst(answer);
      boolean last =
          answer.closes()
              || !first.keepAlive()
              || (answer.parts() != null && !first.takesChunks())
              || (lastTaken && open.isEmpty());
      outgoing.add(ctx, first, answer, last);
      if (readerMayBeGone) {
        outgoing.readerMayBeGone();
      }
      if (last) {
        lastTaken = true;
        ignoresInput = true;
        open.drop();
        outgoing.closeWhenSent(ctx);
        return;
      }
    }
  }

  /** The request whose turn it is; null while there is none. */
  private @Nullable Exchange next() {
    return outgoing.isSendingParts() ? null : open.first();
  }

  private void endParts() {
    ChannelHandlerContext ctx = context;
    if (ctx != null && lastTaken && open.isEmpty()) {
      ignoresInput = true;
      outgoing.closeWhenSent(ctx);
    }
    drain();
  }
}
