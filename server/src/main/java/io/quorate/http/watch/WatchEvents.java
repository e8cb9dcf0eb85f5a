package io.quorate.http.watch;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.quorate.core.data.Revision;
import io.quorate.replication.api.BodyParts;
import io.quorate.replication.api.WatchPart;
import io.quorate.replication.api.WatchStream;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/** A watch as the body of an answer: a comment at once, then events until the watch ends. */
final class WatchEvents implements BodyParts {

  private final WatchStream stream;
  private final Executor loop;
  private final WatchLimiter.Place place;
  private final Runnable onClose;
  private final AtomicBoolean closed = new AtomicBoolean();

  /** The comment that is sent first; null once it was sent. */
  private @Nullable ByteBuf opening;

  /** Whether the last part was made. */
  private boolean ended;

  /**
   * @param loop makes the bytes
   * @param place given back when the watch is closed
   * @param onClose run when the watch is closed
   */
  WatchEvents(
      WatchStream stream, Revision after, Executor loop, WatchLimiter.Place place, Runnable onClose) {
    this.stream = stream;
    this.loop = loop;
    this.place = place;
    this.onClose = onClose;
    this.opening = Unpooled.wrappedBuffer(EventText.comment("watching after " + after, after));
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
      return events.text();
    }
    if (part instanceof WatchPart.Alive alive) {
      return Unpooled.wrappedBuffer(EventText.of(alive));
    }
    ended = true;
    return Unpooled.wrappedBuffer(EventText.of((WatchPart.Cut) part));
  }

  /** The limit of open watches also limits the memory that they hold. */
  @Override
  public boolean isEndless() {
    return true;
  }

  @Override
  public void finish() {
    stream.end("this node is stopping");
  }

  @Override
  public void readerMayBeGone() {
    place.offer(() -> stream.end("the client closed its side, and another client needs the place"));
  }

  @Override
  public void giveUp() {
    stream.end("the client does not read it");
  }

  @Override
  public void close() {
    if (closed.compareAndSet(false, true)) {
      stream.close();
      onClose.run();
      place.leave();
    }
  }
}
