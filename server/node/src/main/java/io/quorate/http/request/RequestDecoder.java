package io.quorate.http.request;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import io.netty.handler.codec.DecoderResult;
import io.netty.handler.codec.http.DefaultHttpHeadersFactory;
import io.netty.handler.codec.http.DefaultLastHttpContent;
import io.netty.handler.codec.http.HttpDecoderConfig;
import io.netty.handler.codec.http.HttpMessage;
import io.netty.handler.codec.http.HttpObject;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpRequestDecoder;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.LastHttpContent;
import io.netty.util.AsciiString;
import io.quorate.http.exchange.Caller;
import io.quorate.http.exchange.FastPathRequest;
import io.quorate.http.exchange.HttpOptions;
import io.quorate.http.exchange.Request;
import io.quorate.http.exchange.Router;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Decodes requests, and can be paused between two of them. Input then stays undecoded, so a
 * connection at its request limit buffers at most one read. A complete fast-path request is emitted
 * as a {@link FastPathRequest}, and any other as Netty's usual messages. A request fails if Netty's
 * decoder fails, if {@link LineValidator}, {@link ChunkLineValidator} or {@link HeadSize} rejects
 * it, or if it times out. Nothing is decoded after a failed request.
 */
public final class RequestDecoder extends HttpRequestDecoder {

  /** What the next byte belongs to. */
  private enum State {
    /** A request that has not begun, or an empty line before it. */
    NEXT_REQUEST,
    HEAD,
    /** A body whose first byte has not arrived. */
    BODY_START,
    BODY,
    /** All further input is discarded. */
    DISCARDING
  }

  /** The heap of a header field, beyond its name and value. */
  private static final long FIELD_BYTES = 120;

  /** The heap of an idle connection includes a buffer for lines of this length. */
  private static final long SHORT_LINE_BYTES = 512;

  private final CurrentRoutes currentRoutes;
  private final Router router;
  private final Caller caller;
  private final LineValidator validator = new LineValidator();
  private final HeadSize headSize;
  private final ReceiveTimeout timeout;
  private @Nullable ChannelHandlerContext context;
  private boolean paused;
  private State state = State.NEXT_REQUEST;

  /** Validates the current body; null unless it is chunked. */
  private @Nullable ChunkLineValidator chunkLines;

  /** Whether the current body comes from a peer. */
  private boolean fromPeer;

  /** The heap of the current request's head and trailers; 0 between requests. */
  private long headBytes;

  /** An upper bound of the longest line so far. Netty's buffer for lines never shrinks. */
  private long longestLineBytes;

  /** The input shutdown event, deferred while paused. */
  private @Nullable Object deferredShutdown;

  public RequestDecoder(CurrentRoutes currentRoutes, HttpOptions options, Caller caller) {
    super(
        new HttpDecoderConfig()
            .setMaxInitialLineLength(HeadSize.maxForwardedLineBytes(options.heads()))
            .setMaxHeaderSize(HeadSize.maxForwardedHeaderBytes(options.heads()))
            .setHeadersFactory(DefaultHttpHeadersFactory.headersFactory())
            .setMaxChunkSize(
                Math.max(options.bodies().maxValueBytes(), options.bodies().maxReplicationBytes()))
            .setAllowDuplicateContentLengths(false)
            .setStrictLineParsing(true)
            .setUseRfc9112TransferEncoding(true));
    this.currentRoutes = currentRoutes;
    this.router = Router.of(options);
    this.caller = caller;
    this.headSize = new HeadSize(options.heads());
    this.timeout = new ReceiveTimeout(options.timeouts(), this::failPartialRequest);
  }

  @Override
  public void handlerAdded(ChannelHandlerContext ctx) throws Exception {
    super.handlerAdded(ctx);
    context = ctx;
  }

  /** Finds the route of a head that this decoder has just emitted. */
  public Request classify(HttpRequest head) {
    Request request = new Request(head, router, caller);
    fromPeer = request.isPeerRequest();
    return request;
  }

  public boolean isPaused() {
    return paused;
  }

  /** About how much heap the decoder and the request that it is receiving retain. */
  public long headBytes() {
    return headBytes + (longestLineBytes > SHORT_LINE_BYTES ? longestLineBytes : 0);
  }

  /** The size of the buffer with input that is not decoded yet. */
  public int bufferedBytes() {
    return internalBuffer().capacity();
  }

  public void pause() {
    paused = true;
  }

  /** Decodes the input buffered during the pause. May pause again immediately. */
  public void resume() throws Exception {
    paused = false;
    ChannelHandlerContext ctx = context;
    if (ctx == null) {
      return;
    }
    channelRead(ctx, Unpooled.EMPTY_BUFFER);
    Object shutdown = deferredShutdown;
    if (shutdown != null && !paused) {
      deferredShutdown = null;
      super.userEventTriggered(ctx, shutdown);
    }
  }

  @Override
  public void channelRead(ChannelHandlerContext ctx, Object message) throws Exception {
    int bytes = message instanceof ByteBuf input ? input.readableBytes() : 0;
    super.channelRead(ctx, message);
    switch (state) {
      case HEAD -> timeout.head(ctx);
      case BODY -> timeout.body(ctx, fromPeer, bytes);
      case NEXT_REQUEST, BODY_START, DISCARDING -> timeout.cancel();
    }
  }

  @Override
  protected void decode(ChannelHandlerContext ctx, ByteBuf buffer, List<Object> out)
      throws Exception {
    if (paused || !buffer.isReadable()) {
      return;
    }
    if (state == State.DISCARDING) {
      buffer.skipBytes(buffer.readableBytes());
      return;
    }
    if (state == State.NEXT_REQUEST && (decodeFastPath(buffer, out) || skipEmptyLine(buffer))) {
      return;
    }
    InvalidRequestException error = validate(buffer);
    if (error != null) {
      buffer.skipBytes(buffer.readableBytes());
      out.add(failed(error));
      return;
    }
    int before = out.size();
    int start = buffer.readerIndex();
    super.decode(ctx, buffer, out);
    if (state == State.HEAD || out.size() == before) {
      countLines(buffer.readerIndex() - start);
    }
    if (state == State.HEAD) {
      headSize.addBytes(buffer.readerIndex() - start);
      if (out.size() > before) {
        checkHeadSize(out.subList(before, out.size()));
      }
    }
    ChunkLineValidator lines = chunkLines;
    if (lines != null) {
      lines.decoded(buffer.readerIndex() - start);
    }
    for (Object decoded : out.subList(before, out.size())) {
      onDecoded((HttpObject) decoded);
    }
  }

  /** Fails a head that is too large. A head without a body comes with its empty last content. */
  private void checkHeadSize(List<Object> decoded) {
    HttpRequest head = (HttpRequest) decoded.get(0);
    Exception error = head.decoderResult().isFailure() ? null : headSize.check(head);
    if (error != null) {
      head.setDecoderResult(DecoderResult.failure(error));
      decoded.subList(1, decoded.size()).clear();
    }
  }

  /** Counts decoded lines of a head or of trailers. A target is also kept in its parsed form. */
  private void countLines(int bytes) {
    headBytes += 2L * bytes;
    longestLineBytes = Math.max(longestLineBytes, bytes);
  }

  private boolean decodeFastPath(ByteBuf buffer, List<Object> out) {
    FastPathRequest request = currentRoutes.get().fastPath().read(buffer, caller);
    if (request == null) {
      return false;
    }
    timeout.cancel();
    out.add(request);
    return true;
  }

  /** Skips an empty line. Also returns true for a lone CR, which stays in the buffer. */
  private static boolean skipEmptyLine(ByteBuf buffer) {
    int at = buffer.readerIndex();
    boolean mayBeOne = buffer.getByte(at) == '\r';
    if (mayBeOne && buffer.readableBytes() > 1 && buffer.getByte(at + 1) == '\n') {
      buffer.skipBytes(2);
      return true;
    }
    return mayBeOne && buffer.readableBytes() == 1;
  }

  /** Validates the input before Netty's decoder reads it. Returns the error, or null. */
  private @Nullable InvalidRequestException validate(ByteBuf buffer) {
    if (state == State.NEXT_REQUEST) {
      state = State.HEAD;
      validator.beginHead();
      headSize.begin();
      if (LineValidator.isLineEnd(buffer)) {
        return InvalidRequestException.malformed(LineValidator.LINE_END);
      }
    } else if (state == State.BODY_START) {
      state = State.BODY;
    }
    ChunkLineValidator lines = chunkLines;
    InvalidRequestException error = lines == null ? null : lines.validate(buffer);
    return error == null ? validator.begin(buffer) : error;
  }

  private void onDecoded(HttpObject decoded) {
    if (decoded.decoderResult().isFailure()) {
      state = State.DISCARDING;
    } else if (decoded instanceof LastHttpContent) {
      state = State.NEXT_REQUEST;
      headBytes = 0;
      chunkLines = null;
      timeout.cancel();
    } else if (decoded instanceof HttpRequest head) {
      state = State.BODY_START;
      validator.beginTrailers();
      chunkLines = HttpUtil.isTransferEncodingChunked(head) ? new ChunkLineValidator() : null;

      timeout.cancel();
    }
  }

  /** Creates the failed request or content that replaces the next message, and stops decoding. */
  private HttpObject failed(InvalidRequestException error) {
    HttpObject failed =
        state == State.HEAD
            ? createInvalidMessage()
            : new DefaultLastHttpContent(Unpooled.EMPTY_BUFFER);
    failed.setDecoderResult(DecoderResult.failure(error));
    state = State.DISCARDING;
    return failed;
  }

  /** Fails the partially received request. Returns false if there is none. */
  public boolean failPartialRequest(InvalidRequestException error) {
    ChannelHandlerContext ctx = context;
    if (ctx == null || state == State.NEXT_REQUEST || state == State.DISCARDING) {
      return false;
    }
    ctx.fireChannelRead(failed(error));
    ctx.fireChannelReadComplete();
    return true;
  }

  @Override
  protected String splitFirstWordInitialLine(byte[] line, int start, int length) {
    validator.word(line, start, length);
    return super.splitFirstWordInitialLine(line, start, length);
  }

  @Override
  protected String splitSecondWordInitialLine(byte[] line, int start, int length) {
    validator.word(line, start, length);

    return super.splitSecondWordInitialLine(line, start, length);
  }

  @Override
  protected String splitThirdWordInitialLine(byte[] line, int start, int length) {
    validator.word(line, start, length);
    headSize.setRequestLineBytes(start + length);
    return super.splitThirdWordInitialLine(line, start, length);
  }

  @Override
  protected HttpMessage createMessage(String[] requestLine) throws Exception {
    LineValidator.version(requestLine[2]);
    return super.createMessage(requestLine);
  }

  @Override
  protected AsciiString splitHeaderName(byte[] line, int start, int length) {
    AsciiString name = super.splitHeaderName(line, start, length);
    validator.field(name);
    headSize.addField();
    headBytes += FIELD_BYTES;
    return name;
  }

  @Override
  public void channelReadComplete(ChannelHandlerContext ctx) throws Exception {
    if (paused) {
      // The superclass would trigger another read, because nothing was decoded.
      ctx.fireChannelReadComplete();
    } else {
      super.channelReadComplete(ctx);
    }
  }

  @Override
  public void userEventTriggered(ChannelHandlerContext ctx, Object event) throws Exception {
    if (paused && event instanceof ChannelInputShutdownEvent) {
      deferredShutdown = event;
    } else {
      super.userEventTriggered(ctx, event);
    }
  }

  @Override
  public void channelInactive(ChannelHandlerContext ctx) throws Exception {
    timeout.cancel();
    super.channelInactive(ctx);
  }

  @Override
  protected void handleTransferEncodingChunkedWithContentLength(HttpMessage message) {
    throw InvalidRequestException.malformed(
        "the request has both Content-Length and Transfer-Encoding; send only one of them");
  }
}
