package io.quorate.http.watch;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.quorate.core.data.Revision;
import io.quorate.error.ErrorCode;
import io.quorate.replication.api.BodyParts;
import io.quorate.replication.api.WatchPart;
import io.quorate.replication.api.WatchStream;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.IntConsumer;
import org.jspecify.annotations.Nullable;

/** The response body of a watch: an initial comment, then events until the watch ends. */
final class WatchEvents implements BodyParts {

  private final WatchStream stream;

  /** Whether a comment with an id that is new to the client is also an event. */
  private final boolean eventSource;

  private final Executor loop;
  private final WatchLimiter.Permit permit;
  private final IntConsumer onEvents;
  private final Runnable onClose;
  private final AtomicBoolean closed = new AtomicBoolean();

  /** The comment that is sent first; null once it was sent. */
  private @Nullable ByteBuf opening;

  /** The id of the last comment. */
  private Revision announced;

  /** Whether the last part has been produced. */
  private boolean ended;

  /**
   * @param loop runs the encoding
   * @param permit released when the watch is closed
   * @param onEvents gets the bytes of each part that has events
   * @param onClose run when the watch is closed
   */
  WatchEvents(
      WatchStream stream,
      Revision after,
      WatchRequest request,
      Executor loop,
      WatchLimiter.Permit permit,
      IntConsumer onEvents,
      Runnable onClose) {
    this.stream = stream;
    this.eventSource = request.eventSource();
    this.announced = after;
    this.loop = loop;
    this.permit = permit;
    this.onEvents = onEvents;
    this.onClose = onClose;
    // A client that has named its start names it again when it reconnects.
    boolean asEvent = eventSource && request.after().isEmpty();
    this.opening =
        Unpooled.wrappedBuffer(EventEncoder.comment("watching after " + after, after, asEvent));
  }

  @Override
  public CompletionStage<@Nullable ByteBuf> next() {
    ByteBuf first = opening;
    if (first != null) {
      opening = null;
      return CompletableFuture.completedFuture(first);
    }
    return ended
        ? CompletableFuture.completedFuture(null)
        : stream.next().thenApplyAsync(this::bytes, loop);
  }

  private ByteBuf bytes(WatchPart part) {
    if (part instanceof WatchPart.Events events) {
      onEvents.accept(events.text().readableBytes());
      return events.text();
    }
    if (part instanceof WatchPart.Alive alive) {
      boolean moved = !alive.reached().equals(announced);
      announced = alive.reached();
      return Unpooled.wrappedBuffer(EventEncoder.of(alive, eventSource && moved));
    }
    ended = true;
    return Unpooled.wrappedBuffer(EventEncoder.of((WatchPart.Cut) part));
  }

  /** The limit of open watches also limits the memory that they hold. */
  @Override
  public boolean isEndless() {
    return true;
  }

  @Override
  public void finish() {
    stream.end(ErrorCode.STOPPING, "this node is stopping");
  }

  @Override
  public void readerMayBeGone() {
    permit.markEvictable(
        () ->
            stream.end(
                ErrorCode.TOO_MANY_WATCHES,
                "the client closed its side, and another client needs the watch slot"));
  }

  @Override
  public void abandon() {
    stream.end(ErrorCode.SLOW_READER, "the client is not reading");
  }

  @Override
  public void close() {
    if (closed.compareAndSet(false, true)) {
      stream.close();
      onClose.run();
      permit.release();
    }
  }
}
