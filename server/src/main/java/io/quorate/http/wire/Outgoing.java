package io.quorate.http.wire;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.WriteBufferWaterMark;
import io.quorate.http.exchange.Response;
import io.quorate.http.exchange.Exchange;
import io.quorate.http.exchange.Traffic;
import io.quorate.http.text.AsciiText;
import io.quorate.replication.api.BodyParts;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/**
 * Gathers the answers of one connection, so that those of a burst leave in one buffer with one
 * flush. Owned by the connection's loop.
 */
@SuppressWarnings("FutureReturnValueIgnored") // what fails is seen as the channel closing
final class Outgoing {

  /** A longer body is handed over uncopied: a buffer that grows to hold it is copied again. */
  private static final int MOST_COPIED_BYTES = 8 << 10;

  /** A longer body is handed over in slices, so that others have their turn in between. */
  private static final int MOST_BYTES_AT_ONCE = 128 << 10;

  /** Beyond this, gathered answers are handed over before more are added. */
  private static final int MOST_GATHERED_BYTES = 32 << 10;

  private static final int LEAST_BYTES = 512;

  /** Marks for an endless answer: what waits for its client exceeds them by one part at most. */
  private static final WriteBufferWaterMark ENDLESS_MARKS =
      new WriteBufferWaterMark(4 << 10, 8 << 10);

  /** The most that waits then: the marks, a part of 8 KiB and its framing. */
  private static final int ENDLESS_BYTES = 20 << 10;

  /** Null when nothing is gathered. Handed over before the turn of the loop ends, or dropped. */
  private @Nullable ByteBuf gathered;

  /** Size of the last burst: the next will be about as large. */
  private int expectedBytes = LEAST_BYTES;

  private boolean flushDue;

  private final Framing framing;
  private final Traffic traffic;
  private final ConnectionLoad load;
  private final Runnable partsSent;

  /** The body that is being sent in parts; null when none is. */
  private @Nullable ChunkedResponseWriter parts;

  /** How the client knows where such a body ends. */
  private enum End {
    LAST_CHUNK,
    /** The whole body is there, and counts as memory that waits for the client. */
    LENGTH,
    /** The length is known, but the body is still being made. */
    LENGTH_OF_PARTS,
    CLOSE
  }

  private End end = End.LAST_CHUNK;

  /** Bytes of a body of known length that are still to be handed over. */
  private long behindBytes;

  /**
   * @param partsSent run when the last part of an answer is written, but not flushed yet
   */
  Outgoing(Framing framing, Traffic traffic, ConnectionLoad load, Runnable partsSent) {
    this.framing = framing;
    this.traffic = traffic;
    this.load = load;
    this.partsSent = partsSent;
  }

  /** Whether the client takes its answers, so that more may be written. */
  boolean isTaken(ChannelHandlerContext ctx) {
    return bytes() < ctx.channel().bytesBeforeUnwritable();
  }

  private int bytes() {
    ByteBuf buffer = gathered;
    return buffer == null ? 0 : buffer.readableBytes();
  }

  /** Writes 100 Continue. */
  void goOn(ChannelHandlerContext ctx) {
    room(ctx, Framing.GO_ON.length()).writeBytes(Framing.GO_ON.array());
  }

  /** Whether the last answer is not complete yet, so that no other may be added. */
  boolean isSendingParts() {
    return parts != null;
  }

  /** Whether the source of the parts is waited for, and not the client. */
  boolean awaitsPart() {
    ChunkedResponseWriter sending = parts;
    return sending != null && sending.isAsking();
  }

  /** To be called when the client takes more. */
  void goOnWithParts() {
    ChunkedResponseWriter sending = parts;
    if (sending != null) {
      sending.goOn();
    }
  }

  /** The client sends no more. */
  void readerMayBeGone() {
    ChunkedResponseWriter sending = parts;
    if (sending != null) {
      sending.readerMayBeGone();
    }
  }

  /** The node stops: ends an endless answer. */
  void finishParts() {
    ChunkedResponseWriter sending = parts;
    if (sending != null) {
      sending.finish();
    }
  }

  /** Adds an answer, without its body if the request was a HEAD. */
  void add(ChannelHandlerContext ctx, Exchange exchange, Response answer, boolean last) {
    AsciiText head = AsciiText.begin();
    framing.head(head, exchange, answer, last);
    ByteBuf body = answer.body();
    int bodyBytes = exchange.isHead() ? 0 : body.readableBytes();
    if (bodyBytes > MOST_COPIED_BYTES) {
      head.writeTo(room(ctx, head.length()));
      handOver(ctx);
      if (bodyBytes > MOST_BYTES_AT_ONCE) {
        behindBytes = bodyBytes;
        load.behind(behindBytes);
        begin(ctx, new Slices(body, MOST_BYTES_AT_ONCE), End.LENGTH);
      } else {
        write(ctx, body);
      }
      return;
    }
    ByteBuf buffer = room(ctx, head.length() + bodyBytes);
    head.writeTo(buffer);
    buffer.writeBytes(body, bodyBytes);
    body.release();
    BodyParts made = exchange.isHead() ? null : answer.parts();
    if (made != null) {
      if (made.isEndless()) {
        ctx.channel().config().setWriteBufferWaterMark(ENDLESS_MARKS);
        load.own(ENDLESS_BYTES);
      }
      if (made.length() != BodyParts.UNKNOWN_LENGTH) {
        begin(ctx, made, End.LENGTH_OF_PARTS);
      } else if (exchange.takesChunks()) {
        begin(ctx, made, End.LAST_CHUNK);
      } else {
        LingeringCloseHandler.resetUnlessWhole(ctx.channel());
        begin(ctx, made, End.CLOSE);
      }
    }
  }

  private void begin(ChannelHandlerContext ctx, BodyParts made, End knownBy) {
    end = knownBy;
    ChunkedResponseWriter sending = new ChunkedResponseWriter(ctx, made, this, traffic);
    parts = sending;
    sending.goOn();
  }

  /** Writes one part of a body. An empty one is left out: as a chunk, it would end the body. */
  void chunk(ChannelHandlerContext ctx, ByteBuf part) {
    if (!part.isReadable()) {
      part.release();
      return;
    }
    if (end == End.LENGTH) {
      behindBytes -= part.readableBytes();
      load.behind(behindBytes);
    }
    if (end != End.LAST_CHUNK) {
      flushDue = true;
      handOver(ctx);
      write(ctx, part);
      return;
    }
    String size = Integer.toHexString(part.readableBytes());
    ByteBuf buffer = room(ctx, size.length() + 2);
    buffer.writeCharSequence(size, StandardCharsets.US_ASCII);
    buffer.writeBytes(Framing.LINE_END.array());
    handOver(ctx);
    write(ctx, part);
    room(ctx, 2).writeBytes(Framing.LINE_END.array());
  }

  /** Ends a body in parts. */
  void lastChunk(ChannelHandlerContext ctx) {
    flushDue = true;
    switch (end) {
      case LAST_CHUNK ->
          room(ctx, Framing.LAST_CHUNK.length()).writeBytes(Framing.LAST_CHUNK.array());
      case LENGTH, LENGTH_OF_PARTS, CLOSE -> {}
    }
    parts = null;
    partsSent.run();
  }

  private ByteBuf room(ChannelHandlerContext ctx, int bytes) {
    flushDue = true;
    if (bytes() > MOST_GATHERED_BYTES) {
      handOver(ctx);
    }
    ByteBuf buffer = gathered;
    if (buffer == null) {
      buffer = ctx.alloc().directBuffer(Math.max(expectedBytes, bytes));
      gathered = buffer;
    }
    return buffer;
  }

  private void handOver(ChannelHandlerContext ctx) {
    ByteBuf buffer = gathered;
    if (buffer != null) {
      gathered = null;
      expectedBytes = Math.max(LEAST_BYTES, buffer.readableBytes());
      write(ctx, buffer);
    }
  }

  private void write(ChannelHandlerContext ctx, ByteBuf bytes) {
    load.handOver(bytes.readableBytes());
    ctx.write(bytes, ctx.voidPromise());
  }

  /**
   * Closes the connection when all is sent; the caller still has to flush. Does nothing while parts
   * are under way: it is to be called again when they are sent.
   */
  void closeWhenSent(ChannelHandlerContext ctx) {
    if (parts == null) {
      handOver(ctx);
      ChannelFuture sent = ctx.write(Unpooled.EMPTY_BUFFER);
      if (end == End.CLOSE) {
        sent.addListener(LingeringCloseHandler::whole);
      }
      sent.addListener(ChannelFutureListener.CLOSE);
    }
  }

  void flush(ChannelHandlerContext ctx) {
    if (flushDue) {
      flushDue = false;
      handOver(ctx);
      ctx.flush();
      load.flushed(ctx);
    }
  }

  /** Drops what is not handed over. */
  void drop() {
    ChunkedResponseWriter sending = parts;
    if (sending != null) {
      sending.drop();
    }
    ByteBuf buffer = gathered;
    gathered = null;
    flushDue = false;
    if (buffer != null) {
      buffer.release();
    }
  }
}
