package io.quorate.http.wire;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.quorate.http.exchange.Traffic;
import io.quorate.replication.api.BodyParts;
import io.quorate.replication.api.BrokenOffException;
import java.util.concurrent.CompletionException;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends a body of many parts in chunks (RFC 9112, section 7.1). Each part is asked for when the
 * connection can take it, so that no more than one part and the socket's buffer are in memory. If
 * the parts fail, the last chunk is never sent and the connection is closed, so that no client
 * takes half of the body for the whole. Owned by the connection's loop.
 */
final class ChunkedResponseWriter {

  private static final Logger LOG = LoggerFactory.getLogger(ChunkedResponseWriter.class);

  private final ChannelHandlerContext ctx;
  private final BodyParts parts;
  private final Outgoing outgoing;
  private final Traffic traffic;

  /** Whether a part was asked for and has not come. */
  private boolean asking;

  /** Nothing more is asked for. */
  private boolean ended;

  ChunkedResponseWriter(ChannelHandlerContext ctx, BodyParts parts, Outgoing outgoing, Traffic traffic) {
    this.ctx = ctx;
    this.parts = parts;
    this.outgoing = outgoing;
    this.traffic = traffic;
  }

  /** Whether this node, and not the client, is waited for. */
  boolean isAsking() {
    return asking;
  }

  /** Asks for the next part if the connection can take it. */
  void goOn() {
    if (asking || ended || !ctx.channel().isWritable()) {
      return;
    }
    asking = true;
    try {
      parts.next().whenComplete(this::hop);
    } catch (RuntimeException bug) {
      hop(null, bug);
    }
  }

  /**
   * Takes each part in a turn of its own, so that other connections have theirs in between. This
   * needs a timer: plain tasks run for up to a second before the loop looks at sockets.
   */
  private void hop(@Nullable ByteBuf part, @Nullable Throwable failure) {
    try {
      ctx.executor().schedule(() -> take(part, failure), 1, TimeUnit.NANOSECONDS);
    } catch (RejectedExecutionException stopped) {
      if (part != null) {
        part.release();
      }
    }
  }

  private void take(@Nullable ByteBuf part, @Nullable Throwable failure) {
    asking = false;
    if (failure != null) {
      log(failure);
    }
    if (ended) {
      if (part != null) {
        part.release();
      }
      parts.close();
    } else if (failure != null) {
      end();
      ctx.channel().close();
    } else if (part == null) {
      end();
      outgoing.lastChunk(ctx);
    } else {
      traffic.notePart();
      outgoing.chunk(ctx, part);
      outgoing.flush(ctx);
      goOn();
    }
  }

  private static void log(Throwable failure) {
    Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
    if (cause instanceof BrokenOffException) {
      LOG.warn("a streamed response broke off: {}", cause.getMessage());
    } else {
      LOG.error("a streamed response broke off", failure);
    }
  }

  /** The client sends no more. */
  void readerMayBeGone() {
    parts.readerMayBeGone();
  }

  /** The node stops: ends an endless body. */
  void finish() {
    parts.finish();
  }

  /** The connection is gone. */
  void drop() {
    if (!ended) {
      end();
      parts.giveUp();
    }
  }

  private void end() {
    ended = true;
    if (!asking) {
      parts.close();
    }
  }
}
