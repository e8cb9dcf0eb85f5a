package io.quorate.http.wire;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.quorate.http.exchange.ConnectionActivity;
import io.quorate.replication.api.BodyParts;
import io.quorate.replication.api.StreamAbortedException;
import java.util.concurrent.CompletionException;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes a streamed body in chunks (RFC 9112, section 7.1). The next part is requested only when
 * the channel is writable, so at most one part and the outbound buffer are in memory. If the source
 * fails, the connection is closed without the last chunk, so that no client mistakes a truncated
 * body for a complete one. Owned by the connection's event loop.
 */
final class ChunkedResponseWriter {

  private static final Logger LOG = LoggerFactory.getLogger(ChunkedResponseWriter.class);

  private final ChannelHandlerContext ctx;
  private final BodyParts parts;
  private final ResponseWriter writer;
  private final ConnectionActivity traffic;

  /** Whether a part has been requested and has not arrived. */
  private boolean awaitingPart;

  /** Whether no further parts are requested. */
  private boolean ended;

  ChunkedResponseWriter(
      ChannelHandlerContext ctx,
      BodyParts parts,
      ResponseWriter writer,
      ConnectionActivity traffic) {
    this.ctx = ctx;
    this.parts = parts;
    this.writer = writer;
    this.traffic = traffic;
  }

  /** Whether the writer is waiting for the source rather than for the client. */
  boolean isAwaitingPart() {
    return awaitingPart;
  }

  /** Requests the next part if the channel is writable. */
  void requestNextPart() {
    if (awaitingPart || ended || !ctx.channel().isWritable()) {
      return;
    }
    awaitingPart = true;
    try {
      parts.next().whenComplete(this::schedulePart);
    } catch (RuntimeException bug) {
      schedulePart(null, bug);
    }
  }

  /**
   * Handles each part in a separate task, so that other connections are served in between. This
   * needs a scheduled task: ordinary tasks run for up to a second before the event loop polls for
   * I/O.
   */
  private void schedulePart(@Nullable ByteBuf part, @Nullable Throwable failure) {
    try {
      ctx.executor().schedule(() -> onPart(part, failure), 1, TimeUnit.NANOSECONDS);
    } catch (RejectedExecutionException stopped) {
      if (part != null) {
        part.release();
      }
    }
  }

  private void onPart(@Nullable ByteBuf part, @Nullable Throwable failure) {
    awaitingPart = false;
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
      writer.lastChunk(ctx);
    } else {
      traffic.countPart();
      writer.chunk(ctx, part);
      writer.flush(ctx);
      requestNextPart();
    }
  }

  private static void log(Throwable failure) {
    Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
    if (cause instanceof StreamAbortedException) {
      LOG.warn("a streamed response broke off: {}", cause.getMessage());
    } else {
      LOG.error("a streamed response broke off", failure);
    }
  }

  /** Called when the client has shut down its output. */
  void onInputShutdown() {
    parts.readerMayBeGone();
  }

  /** Ends an unbounded body, on shutdown. */
  void finish() {
    parts.finish();
  }

  /** Called when the connection has closed. */
  void drop() {
    if (!ended) {
      end();
      parts.abandon();
    }
  }

  private void end() {
    ended = true;
    if (!awaitingPart) {
      parts.close();
    }
  }
}
