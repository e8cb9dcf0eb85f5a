package io.quorate.http.forward;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.quorate.replication.api.BodyParts;
import io.quorate.replication.api.BrokenOffException;
import java.util.ArrayDeque;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A long body on its way from the leader to a client. The leader is only read from while little of
 * the body waits for the client. Owned by the loop of both connections.
 */
final class StreamedBody implements BodyParts {

  private static final int MOST_WAITING_BYTES = 256 << 10;

  /** How long the leader may send nothing while the client waits. */
  private static final long MOST_SILENCE_SECONDS = 30;

  private final Channel leader;
  private final long length;
  private final boolean endless;
  private final Consumer<String> stop;
  private final ArrayDeque<ByteBuf> parts = new ArrayDeque<>();
  private int waitingBytes;
  private @Nullable CompletableFuture<@Nullable ByteBuf> asked;
  private @Nullable Future<?> endOfSilence;

  /** No more will come. */
  private boolean ended;

  /** Why the rest does not come; null if nothing is missing. */
  private @Nullable String broken;

  /**
   * @param leader the connection that it comes on
   * @param length -1 if it is not known
   * @param endless whether it goes on for as long as the client likes
   * @param stop closes that connection
   */
  StreamedBody(Channel leader, long length, boolean endless, Consumer<String> stop) {
    this.leader = leader;
    this.length = length;
    this.endless = endless;
    this.stop = stop;
  }

  /** The next part has come; it is released once it is sent. */
  void add(ByteBuf part) {
    if (ended) {
      part.release();
      return;
    }
    waitingBytes += part.readableBytes();
    parts.add(part);
    if (waitingBytes > MOST_WAITING_BYTES) {
      leader.config().setAutoRead(false);
    }
    serve();
  }

  /** The last part has come. */
  void end() {
    ended = true;
    serve();
  }

  void breakOff(String why) {
    broken = why;
    end();
  }

  private void serve() {
    CompletableFuture<@Nullable ByteBuf> waiting = asked;
    ByteBuf part = waiting == null ? null : parts.poll();
    if (waiting == null || (part == null && !ended)) {
      return;
    }
    asked = null;
    endSilence();
    if (part != null) {
      waitingBytes -= part.readableBytes();
      if (!ended && waitingBytes <= MOST_WAITING_BYTES / 2) {
        leader.config().setAutoRead(true);
      }
      waiting.complete(part);
    } else if (broken == null) {
      waiting.complete(null);
    } else {
      waiting.completeExceptionally(new BrokenOffException("the leader's answer: " + broken));
    }
  }

  @Override
  public CompletionStage<@Nullable ByteBuf> next() {
    CompletableFuture<@Nullable ByteBuf> part = new CompletableFuture<>();
    asked = part;
    serve();
    if (asked != null) {
      endOfSilence =
          leader
              .eventLoop()
              .schedule(
                  () -> stop.accept("nothing came for " + MOST_SILENCE_SECONDS + " s"),
                  MOST_SILENCE_SECONDS,
                  TimeUnit.SECONDS);
    }
    return part;
  }

  private void endSilence() {
    Future<?> scheduled = endOfSilence;
    if (scheduled != null) {
      scheduled.cancel(false);
      endOfSilence = null;
    }
  }

  @Override
  public long length() {
    return length;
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
    endSilence();
    if (!ended) {
      ended = true;
      stop.accept("the client has gone");
    }
  }

  @Override
  public void giveUp() {
    CompletableFuture<@Nullable ByteBuf> waiting = asked;
    asked = null;
    if (waiting != null) {
      waiting.complete(null);
    }
  }
}
