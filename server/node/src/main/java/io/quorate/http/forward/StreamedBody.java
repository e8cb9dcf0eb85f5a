package io.quorate.http.forward;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.quorate.replication.api.BodyParts;
import io.quorate.replication.api.StreamAbortedException;
import java.util.ArrayDeque;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A snapshot or events, streamed from the leader to a client with backpressure: reading from the
 * leader pauses while too much is queued. Owned by the event loop that both connections share.
 */
final class StreamedBody implements BodyParts {

  private static final int MAX_QUEUED_BYTES = 256 << 10;

  /** Read timeout for the leader while the client is waiting for a part. */
  private static final long READ_TIMEOUT_SECONDS = 30;

  private final Channel leader;
  private final long length;
  private final boolean endless;
  private final Consumer<String> stop;
  private final ArrayDeque<ByteBuf> parts = new ArrayDeque<>();
  private int queuedBytes;
  private @Nullable CompletableFuture<@Nullable ByteBuf> pendingRead;
  private @Nullable Future<?> readTimeout;

  /** Whether no further parts will arrive. */
  private boolean ended;

  /** Why the body was truncated; null if it was not. */
  private @Nullable String abortReason;

  /**
   * @param leader the connection to the leader
   * @param length -1 if unknown
   * @param endless whether the body is an unbounded stream
   * @param stop closes the connection to the leader
   */
  StreamedBody(Channel leader, long length, boolean endless, Consumer<String> stop) {
    this.leader = leader;
    this.length = length;
    this.endless = endless;
    this.stop = stop;
  }

  /** Queues a part, which is released once it is sent. */
  void add(ByteBuf part) {
    if (ended) {
      part.release();
      return;
    }
    queuedBytes += part.readableBytes();
    parts.add(part);
    if (queuedBytes > MAX_QUEUED_BYTES) {
      leader.config().setAutoRead(false);
    }
    deliver();
  }

  /** Marks the end of the body. */
  void end() {
    ended = true;
    deliver();
  }

  void abort(String reason) {
    abortReason = reason;
    end();
  }

  private void deliver() {
    CompletableFuture<@Nullable ByteBuf> waiting = pendingRead;
    ByteBuf part = waiting == null ? null : parts.poll();
    if (waiting == null || (part == null && !ended)) {
      return;
    }
    pendingRead = null;
    cancelReadTimeout();
    if (part != null) {
      queuedBytes -= part.readableBytes();
      if (!ended && queuedBytes <= MAX_QUEUED_BYTES / 2) {
        leader.config().setAutoRead(true);
      }
      waiting.complete(part);
    } else if (abortReason == null) {
      waiting.complete(null);
    } else {
      waiting.completeExceptionally(
          new StreamAbortedException("the leader's response: " + abortReason));
    }
  }

  @Override
  public CompletionStage<@Nullable ByteBuf> next() {
    CompletableFuture<@Nullable ByteBuf> part = new CompletableFuture<>();
    pendingRead = part;
    deliver();
    if (pendingRead != null) {
      readTimeout =
          leader
              .eventLoop()
              .schedule(
                  () -> stop.accept("no data arrived for " + READ_TIMEOUT_SECONDS + " s"),
                  READ_TIMEOUT_SECONDS,
                  TimeUnit.SECONDS);
    }
    return part;
  }

  private void cancelReadTimeout() {
    Future<?> scheduled = readTimeout;
    if (scheduled != null) {
      scheduled.cancel(false);
      readTimeout = null;
    }
  }

  @Override
  public long length() {
    return length;
  }

  @Override
  public long retainedBytes() {
    return length == UNKNOWN_LENGTH ? MAX_QUEUED_BYTES : Math.min(length, MAX_QUEUED_BYTES);
  }

  @Override
  public boolean isEndless() {
    return endless;
  }

  @Override
  public void finish() {
    if (endless && !ended) {
      end();
      stop.accept("this node is stopping");
    }
  }

  @Override
  public void close() {
    parts.forEach(ByteBuf::release);
    parts.clear();
    cancelReadTimeout();
    if (!ended) {
      ended = true;
      stop.accept("the client disconnected");
    }
  }

  @Override
  public void abandon() {
    CompletableFuture<@Nullable ByteBuf> waiting = pendingRead;
    pendingRead = null;
    if (waiting != null) {
      waiting.complete(null);
    }
  }
}
