package io.quorate.http.wire;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.WriteBufferWaterMark;
import io.quorate.http.exchange.ConnectionActivity;
import io.quorate.http.exchange.Exchange;
import io.quorate.http.exchange.Response;
import io.quorate.http.text.AsciiBuilder;
import io.quorate.replication.api.BodyParts;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/**
 * Coalesces the responses of one connection, so that a burst is sent in one buffer with one flush.
 * Owned by the connection's event loop.
 */
final class ResponseWriter {

  /**
   * Larger bodies are written without copying, because growing the buffer would copy them twice.
   */
  private static final int MAX_COPIED_BYTES = 8 << 10;

  /** Larger bodies are written in slices, so that other connections are served in between. */
  private static final int MAX_SLICE_BYTES = 128 << 10;

  /** Above this size, the coalescing buffer is written before more is added. */
  private static final int MAX_COALESCED_BYTES = 32 << 10;

  private static final int MIN_BUFFER_BYTES = 512;

  /** Water marks for an unbounded response. Its unsent bytes exceed them by at most one part. */
  private static final WriteBufferWaterMark ENDLESS_MARKS =
      new WriteBufferWaterMark(4 << 10, 8 << 10);

  /**
   * Maximum unsent bytes of an unbounded response: the high water mark, an 8 KiB part and framing.
   */
  private static final int ENDLESS_BYTES = 20 << 10;

  /** The coalescing buffer; null if empty. Written or dropped within one event loop iteration. */
  private @Nullable ByteBuf coalesced;

  /** Size of the last burst, used as the estimate for the next. */
  private int expectedBytes = MIN_BUFFER_BYTES;

  private boolean flushDue;

  private final ResponseHeadEncoder framing;
  private final ConnectionActivity traffic;
  private final ConnectionLoad load;
  private final Runnable onStreamEnd;

  /** The writer of the current streamed body, or null. */
  private @Nullable ChunkedResponseWriter stream;

  /** How a streamed body is delimited. */
  private enum Delimiter {
    LAST_CHUNK,
    /** By Content-Length. The entire body is in memory and counts as unread response bytes. */
    LENGTH,
    /** By Content-Length, but the body is still being produced. */
    STREAMED_LENGTH,
    CLOSE
  }

  private Delimiter delimiter = Delimiter.LAST_CHUNK;

  /** Bytes of an in-memory body that are not yet written to the channel. */
  private long unwrittenBytes;

  /**
   * @param onStreamEnd run when the last part of a response is written but not yet flushed
   */
  ResponseWriter(
      ResponseHeadEncoder framing,
      ConnectionActivity traffic,
      ConnectionLoad load,
      Runnable onStreamEnd) {
    this.framing = framing;
    this.traffic = traffic;
    this.load = load;
    this.onStreamEnd = onStreamEnd;
  }

  /** Whether the client is reading fast enough for more to be written. */
  boolean isWritable(ChannelHandlerContext ctx) {
    return coalescedBytes() < ctx.channel().bytesBeforeUnwritable();
  }

  private int coalescedBytes() {
    ByteBuf buffer = coalesced;
    return buffer == null ? 0 : buffer.readableBytes();
  }

  /** Writes 100 Continue. */
  void writeContinue(ChannelHandlerContext ctx) {
    bufferFor(ctx, ResponseHeadEncoder.CONTINUE.length())
        .writeBytes(ResponseHeadEncoder.CONTINUE.array());
  }

  /** Whether a response is still streaming, so that no other may be added. */
  boolean isSendingParts() {
    return stream != null;
  }

  /** Whether the stream is waiting for its source rather than for the client. */
  boolean awaitsPart() {
    ChunkedResponseWriter sending = stream;
    return sending != null && sending.isAwaitingPart();
  }

  /** Resumes the streamed body. Call when the channel becomes writable. */
  void resumeParts() {
    ChunkedResponseWriter sending = stream;
    if (sending != null) {
      sending.requestNextPart();
    }
  }

  /** Called when the client has shut down its output. */
  void onInputShutdown() {
    ChunkedResponseWriter sending = stream;
    if (sending != null) {
      sending.onInputShutdown();
    }
  }

  /** Ends an unbounded response, on shutdown. */
  void finishParts() {
    ChunkedResponseWriter sending = stream;
    if (sending != null) {
      sending.finish();
    }
  }

  /** Adds a response, omitting the body for a HEAD request. */
  void add(ChannelHandlerContext ctx, Exchange exchange, Response response, boolean last) {
    AsciiBuilder head = AsciiBuilder.begin();
    framing.head(head, exchange, response, last);
    ByteBuf body = response.body();
    int bodyBytes = exchange.request().isHead() ? 0 : body.readableBytes();
    if (bodyBytes > MAX_COPIED_BYTES) {
      head.writeTo(bufferFor(ctx, head.length()));
      writeCoalesced(ctx);
      if (bodyBytes > MAX_SLICE_BYTES) {
        unwrittenBytes = bodyBytes;
        load.setUnwritten(unwrittenBytes);
        startStream(ctx, new SlicedBody(body, MAX_SLICE_BYTES), Delimiter.LENGTH);
      } else {
        write(ctx, body);
      }
      return;
    }
    ByteBuf buffer = bufferFor(ctx, head.length() + bodyBytes);
    head.writeTo(buffer);
    buffer.writeBytes(body, bodyBytes);
    body.release();
    BodyParts source = exchange.request().isHead() ? null : response.parts();
    if (source != null) {
      load.setUnwritten(source.retainedBytes());
      if (source.isEndless()) {
        ctx.channel().config().setWriteBufferWaterMark(ENDLESS_MARKS);
        load.exempt(ENDLESS_BYTES);
      }
      if (source.length() != BodyParts.UNKNOWN_LENGTH) {
        startStream(ctx, source, Delimiter.STREAMED_LENGTH);
      } else if (exchange.request().isHttp11()) {
        startStream(ctx, source, Delimiter.LAST_CHUNK);
      } else {
        LingeringCloseHandler.resetUnlessComplete(ctx.channel());
        startStream(ctx, source, Delimiter.CLOSE);
      }
    }
  }

  private void startStream(ChannelHandlerContext ctx, BodyParts source, Delimiter delimitedBy) {
    delimiter = delimitedBy;
    ChunkedResponseWriter sending = new ChunkedResponseWriter(ctx, source, this, traffic);
    stream = sending;
    sending.requestNextPart();
  }

  /** Writes one part of a body. An empty part is skipped, because an empty chunk ends the body. */
  void chunk(ChannelHandlerContext ctx, ByteBuf part) {
    if (!part.isReadable()) {
      part.release();
      return;
    }
    if (delimiter == Delimiter.LENGTH) {
      unwrittenBytes -= part.readableBytes();
      load.setUnwritten(unwrittenBytes);
    }
    if (delimiter != Delimiter.LAST_CHUNK) {
      flushDue = true;
      writeCoalesced(ctx);
      write(ctx, part);
      return;
    }
    String size = Integer.toHexString(part.readableBytes());
    ByteBuf buffer = bufferFor(ctx, size.length() + 2);
    buffer.writeCharSequence(size, StandardCharsets.US_ASCII);
    buffer.writeBytes(ResponseHeadEncoder.LINE_END.array());
    writeCoalesced(ctx);
    write(ctx, part);
    bufferFor(ctx, 2).writeBytes(ResponseHeadEncoder.LINE_END.array());
  }

  /** Ends a streamed body. */
  void lastChunk(ChannelHandlerContext ctx) {
    flushDue = true;
    switch (delimiter) {
      case LAST_CHUNK ->
          bufferFor(ctx, ResponseHeadEncoder.LAST_CHUNK.length())
              .writeBytes(ResponseHeadEncoder.LAST_CHUNK.array());
      case LENGTH, STREAMED_LENGTH, CLOSE -> {}
    }
    load.setUnwritten(0);
    stream = null;
    onStreamEnd.run();
  }

  private ByteBuf bufferFor(ChannelHandlerContext ctx, int bytes) {
    flushDue = true;
    if (coalescedBytes() > MAX_COALESCED_BYTES) {
      writeCoalesced(ctx);
    }
    ByteBuf buffer = coalesced;
    if (buffer == null) {
      buffer = ctx.alloc().directBuffer(Math.max(expectedBytes, bytes));
      coalesced = buffer;
    }
    return buffer;
  }

  private void writeCoalesced(ChannelHandlerContext ctx) {
    ByteBuf buffer = coalesced;
    if (buffer != null) {
      coalesced = null;
      expectedBytes = Math.max(MIN_BUFFER_BYTES, buffer.readableBytes());
      write(ctx, buffer);
    }
  }

  private void write(ChannelHandlerContext ctx, ByteBuf bytes) {
    load.recordWritten(bytes.readableBytes());
    ctx.write(bytes, ctx.voidPromise());
  }

  /**
   * Closes the connection once everything is sent. The caller must still flush. Does nothing while
   * a body is streaming, and must be called again when the stream ends.
   */
  void closeWhenSent(ChannelHandlerContext ctx) {
    if (stream == null) {
      writeCoalesced(ctx);
      ChannelFuture sent = ctx.write(Unpooled.EMPTY_BUFFER);
      if (delimiter == Delimiter.CLOSE) {
        sent.addListener(LingeringCloseHandler::bodyComplete);
      }
      sent.addListener(ChannelFutureListener.CLOSE);
    }
  }

  void flush(ChannelHandlerContext ctx) {
    if (flushDue) {
      flushDue = false;
      writeCoalesced(ctx);
      ctx.flush();
      load.flushed(ctx);
    }
  }

  /** Discards everything not yet written to the channel. */
  void drop() {
    ChunkedResponseWriter sending = stream;
    if (sending != null) {
      sending.drop();
    }
    ByteBuf buffer = coalesced;
    coalesced = null;
    flushDue = false;
    if (buffer != null) {
      buffer.release();
    }
  }
}
