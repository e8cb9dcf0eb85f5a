package io.quorate.replication.watch;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.EventLoop;
import io.quorate.core.data.Revision;
import io.quorate.core.feed.Feed;
import io.quorate.core.feed.FeedBatch;
import io.quorate.core.feed.FeedWaits;
import io.quorate.core.feed.WatchedKeys;
import io.quorate.error.ErrorCode;
import io.quorate.process.Fatal;
import io.quorate.replication.api.EventTexts;
import io.quorate.replication.api.StreamAbortedException;
import io.quorate.replication.api.WatchPart;
import io.quorate.replication.api.WatchStream;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.RejectedExecutionException;
import org.jspecify.annotations.Nullable;

/**
 * One watch: its position in the feed, and whether its reader has requested more. Everything but
 * the reader's calls happens on the node's loop.
 *
 * <pre>
 *   IDLE --------- next() ----> READY ---- its turn, nothing yet ----> WAITING
 *       ^                        |  ^                                     |
 *       +--- events, heartbeat, -+  +----------- something new -----------+
 *            cut, failure
 * </pre>
 */
final class Watch implements WatchStream {

  private record Ending(ErrorCode code, String reason) {}

  private static final byte[] NO_LINE = {};

  private final EventLoop loop;
  private final Watches watches;
  private final Feed feed;
  private final EventTexts texts;
  private final WatchedKeys keys;
  private final FeedWaits.Waiter waiter;
  private final long heartbeatNanos;
  private final long openedNanos = System.nanoTime();

  /** The revision after which the watch began. */
  private final Revision start;

  /** Every matching event through this one was sent. */
  private Revision after;

  /** The event that was sent in part; null between two events. */
  private EventTexts.@Nullable Text partial;

  /** How many bytes of {@link #partial} were sent. */
  private int sentBytes;

  /** The unsent pieces of a large event; null unless one is in progress. */
  private @Nullable Iterator<byte[]> pieces;

  /** The largest margin since the history last restarted. */
  private long bestMargin;

  /** How often the history had restarted by then. */
  private long restarts;

  /** The part that the reader waits for; null while it waits for none. */
  private @Nullable CompletableFuture<WatchPart> requested;

  /** Why the watch must end; null while it may continue. */
  private @Nullable Ending ending;

  private long sentNanos = System.nanoTime();

  /**
   * Whether the reader was notified that the feed is held back, and has received no event since.
   */
  private boolean sentHeldBack;

  Watch(
      EventLoop loop,
      Watches watches,
      Feed feed,
      EventTexts texts,
      Revision after,
      WatchedKeys keys,
      long heartbeatNanos) {
    this.loop = loop;
    this.watches = watches;
    this.feed = feed;
    this.texts = texts;
    this.start = after;
    this.after = after;
    this.keys = keys;
    this.waiter = feed.waiter(keys, this::onNewEvent);
    this.heartbeatNanos = heartbeatNanos;
  }

  @Override
  public CompletionStage<WatchPart> next() {
    CompletableFuture<WatchPart> part = new CompletableFuture<>();
    onLoop(
        () -> {
          requested = part;
          watches.ready(this);
        });
    return part;
  }

  @Override
  public void end(ErrorCode code, String reason) {
    onLoop(
        () -> {
          ending = new Ending(code, reason);
          stopWaiting();
          watches.ready(this);
        });
  }

  @Override
  public void close() {
    onLoop(
        () -> {
          waiter.close();
          releasePartial();
          requested = null;
          watches.closed(this);
        });
  }

  /** Does nothing if the loop has shut down, because then the node has stopped. */
  private void onLoop(Runnable action) {
    if (loop.inEventLoop()) {
      action.run();
      return;
    }
    try {
      loop.execute(action);
    } catch (RejectedExecutionException stopped) {
      // Nothing is sent any more.
    }
  }

  /**
   * Runs one step: sends a part or scans some of the history, if the reader has requested a part.
   */
  void step() {
    if (requested == null || waiter.isWaiting()) {
      return;
    }
    if (restarts != feed.restarts()) {
      restarts = feed.restarts();
      bestMargin = 0;
    }
    if (partial != null) {
      sendPiece(partial);
    } else if (watches.isLost(start)) {
      cutAtStart();
    } else if (ending != null) {
      send(new WatchPart.Cut(after, ending.code(), ending.reason()));
    } else if (feed.isFallingBehind(after, bestMargin)) {
      send(
          new WatchPart.Cut(
              after, ErrorCode.SLOW_READER, "the client reads more slowly than writes arrive"));
    } else {
      poll();
    }
  }

  /**
   * A node learns what a restore has lost only from its first leader, so this watch was accepted.
   * Its client resumes at the lost revision, and gets 410.
   */
  private void cutAtStart() {
    stopWaiting();
    send(
        new WatchPart.Cut(
            start,
            ErrorCode.REVISION_LOST,
            "the cluster was restored from a backup that lacks " + start));
  }

  private void poll() {
    FeedBatch found = feed.next(after, keys, EventTexts.PART_BYTES);
    if (!found.events().isEmpty()) {
      sendFound(found);
      return;
    }
    moveTo(found.reached());
    switch (found.kind()) {
      case LOST ->
          send(
              new WatchPart.Cut(
                  after, ErrorCode.GONE, "this node no longer has all of the next writes"));
      case CAUGHT_UP -> waiter.await(after);
      case MORE -> watches.ready(this);
    }
  }

  /** Sends as many events as fit into one part, or a piece of the first. */
  private void sendFound(FeedBatch found) {
    List<byte[]> part = new ArrayList<>();
    int freeBytes = EventTexts.PART_BYTES;
    Revision last = after;
    int othersBehind = watches.size() - feed.waitingWatches() - 1;
    for (Revision event : found.events()) {
      boolean more = feed.batchContinues(event, keys);
      EventTexts.Text text;
      try {
        text = texts.of(event, more, feed, othersBehind);
      } catch (RuntimeException | OutOfMemoryError failure) {
        fail(failure);
        return;
      }
      byte[] bytes = text.bytes();
      byte[] batchLine = batchLine(event);
      if (bytes == null || batchLine.length + bytes.length > freeBytes) {
        if (part.isEmpty()) {
          sendPiece(text);
        } else {
          sendEvents(part, last);
        }
        return;
      }
      if (batchLine.length > 0) {
        part.add(batchLine);
      }
      part.add(bytes);
      freeBytes -= batchLine.length + bytes.length;
      last = event;
    }
    sendEvents(part, found.reached());
  }

  /** Says where the event's batch begins, if the reader cannot see that; otherwise empty. */
  private byte[] batchLine(Revision event) {
    Revision before = feed.beforeHiddenWrites(event, keys);
    return before == null ? NO_LINE : EventTexts.beforeBatchLine(before);
  }

  private void sendEvents(List<byte[]> part, Revision reached) {
    moveTo(reached);
    sendEvents(Unpooled.wrappedBuffer(part.toArray(byte[][]::new)));
  }

  private void begin(EventTexts.Text text) {
    texts.begin(text);
    partial = text;
    sentBytes = 0;
    pieces = texts.pieces(text);
  }

  /** Begins or continues a large event. A failure to encode the event ends only this watch. */
  private void sendPiece(EventTexts.Text text) {
    try {
      byte[] batchLine = NO_LINE;
      if (partial == null) {
        batchLine = batchLine(text.event());
        begin(text);
      }
      sendNextPiece(batchLine, text);
    } catch (RuntimeException | OutOfMemoryError failure) {
      fail(failure);
    }
  }

  /** Sends the next piece of the event in progress. */
  private void sendNextPiece(byte[] batchLine, EventTexts.Text text) {
    if (text.isEvicted()) {
      fail(new StreamAbortedException("this node no longer has the rest of an event"));
      return;
    }
    Iterator<byte[]> rest = pieces;
    byte[] bytes = text.bytes();
    boolean done;
    ByteBuf piece;
    if (bytes == null || rest != null) {
      piece = Unpooled.wrappedBuffer(Objects.requireNonNull(rest).next());
      done = !rest.hasNext();
    } else {
      int length = Math.min(EventTexts.PART_BYTES, bytes.length - sentBytes);
      // A copy: a piece that waits for its reader must not keep the whole text in memory.
      piece = Unpooled.copiedBuffer(bytes, sentBytes, length);
      sentBytes += length;
      done = sentBytes == bytes.length;
    }
    if (done) {
      releasePartial();
      moveTo(text.event());
    }
    sendEvents(
        batchLine.length == 0
            ? piece
            : Unpooled.wrappedBuffer(Unpooled.wrappedBuffer(batchLine), piece));
  }

  private void releasePartial() {
    EventTexts.Text text = partial;
    if (text != null) {
      partial = null;
      pieces = null;
      texts.end(text);
    }
  }

  private void moveTo(Revision reached) {
    after = reached;
    bestMargin = Math.max(bestMargin, feed.headroomBytes(after));
  }

  private void onNewEvent(Revision reached) {
    after = reached;
    watches.ready(this);
  }

  private void stopWaiting() {
    if (waiter.isWaiting()) {
      after = feed.reached(waiter);
      waiter.cancel();
    }
  }

  private void sendEvents(ByteBuf text) {
    sentHeldBack = false;
    send(new WatchPart.Events(text));
  }

  private void send(WatchPart part) {
    CompletableFuture<WatchPart> reader = requested;
    requested = null;
    sentNanos = System.nanoTime();
    if (reader != null) {
      reader.complete(part);
    }
  }

  /** Fails the watch at its current position. A partly sent event is treated as unsent. */
  void fail(Throwable cause) {
    Fatal.check(cause);
    CompletableFuture<WatchPart> reader = requested;
    requested = null;
    if (reader != null) {
      reader.completeExceptionally(cause);
    }
  }

  long ageNanos(long nowNanos) {
    return nowNanos - openedNanos;
  }

  /**
   * Sends a heartbeat if one is due, or a cut after a restore, unless an event is in progress.
   *
   * @param heldBack what holds the feed back; null where nothing does
   */
  void tick(@Nullable String heldBack, long nowNanos) {
    sentHeldBack &= heldBack != null;
    boolean newlyHeldBack = heldBack != null && !sentHeldBack;
    boolean due = newlyHeldBack || nowNanos - sentNanos >= heartbeatNanos;
    if (requested == null || partial != null) {
      return;
    }
    if (watches.isLost(start)) {
      cutAtStart();
    } else if (due) {
      sentHeldBack = heldBack != null;
      stopWaiting();
      send(new WatchPart.Alive(after, heldBack));
    }
  }
}
