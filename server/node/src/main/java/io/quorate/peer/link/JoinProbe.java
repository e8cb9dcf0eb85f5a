package io.quorate.peer.link;

import io.netty.buffer.ByteBuf;
import io.netty.channel.EventLoop;
import io.netty.handler.codec.CorruptedFrameException;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.quorate.access.TlsFailure;
import io.quorate.core.message.HeartbeatReply;
import io.quorate.peer.format.Formats;
import io.quorate.peer.format.ReplicationFormat;
import io.quorate.peer.format.ReplyFormat;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Polls a joining node until it responds, and checks its reply, before the leader gives up its
 * epoch for that node. The node's process may have only just started. Owned by the leader's loop.
 */
final class JoinProbe implements LinkConnectionHandler.Exchange {

  private static final long RETRY_NANOS = TimeUnit.MILLISECONDS.toNanos(250);

  private final EventLoop loop;
  private final LinkPool pool;
  private final Supplier<ByteBuf> request;
  private final Function<HeartbeatReply, @Nullable String> rejection;
  private final long deadlineNanos;

  /** Completes with why the node cannot join, worded to follow its URL, or else empty. */
  private final CompletableFuture<Optional<String>> result = new CompletableFuture<>();

  /**
   * @param rejection why the node that sent a reply cannot join; null if it can
   */
  JoinProbe(
      EventLoop loop,
      LinkPool pool,
      Supplier<ByteBuf> request,
      Function<HeartbeatReply, @Nullable String> rejection,
      long deadlineNanos) {
    this.loop = loop;
    this.pool = pool;
    this.request = request;
    this.rejection = rejection;
    this.deadlineNanos = deadlineNanos;
  }

  CompletableFuture<Optional<String>> await() {
    pool.send(LinkPool.Stream.CONTROL, ReplicationFormat.HEARTBEAT, request.get(), this);
    loop.schedule(this::pollTimeouts, RETRY_NANOS, TimeUnit.NANOSECONDS);
    return result;
  }

  private void pollTimeouts() {
    if (!result.isDone()) {
      pool.expire(System.nanoTime());
      loop.schedule(this::pollTimeouts, RETRY_NANOS, TimeUnit.NANOSECONDS);
    }
  }

  private void complete(Optional<String> problem) {
    if (result.complete(problem)) {
      pool.closeAll();
    }
  }

  @Override
  public long timeoutNanos() {
    return Math.max(0, deadlineNanos - System.nanoTime());
  }

  @Override
  public void onResponse(LinkResponse response) {
    if (response.isFromStartingNode()) {
      retry("is still starting: try again once it has loaded its data");
      return;
    }
    int status = response.status();
    ByteBuf body = response.body();
    // A node with other settings still sends a reply, which names the mismatch.
    boolean hasReply =
        status == HttpResponseStatus.OK.code() || status == HttpResponseStatus.CONFLICT.code();
    try {
      if (status == Formats.UNSUPPORTED_STATUS) {
        complete(Optional.of(Formats.read(body).incompatibility()));
      } else if (hasReply && body.isReadable()) {
        HeartbeatReply reply =
            ReplyFormat.read(body, ReplyFormat.Kind.HEARTBEAT, ReplyFormat.NONE).reply();
        complete(Optional.ofNullable(rejection.apply(reply)));
      } else {
        retry("responds with " + status + ", which is not the reply of a node that can join");
      }
    } catch (CorruptedFrameException notAReply) {
      retry("responds with something other than the reply of a node");
    }
  }

  @Override
  public void failed(Throwable cause) {
    if (cause instanceof ForeignNodeException) {
      retry(String.valueOf(cause.getMessage()));
    } else {
      retry(
          TlsFailure.describe(cause)
              .map(tls -> "cannot be reached: " + tls)
              .orElse("does not respond"));
    }
  }

  private void retry(String problem) {
    if (System.nanoTime() + RETRY_NANOS >= deadlineNanos) {
      complete(Optional.of(problem));
    } else {
      loop.schedule(
          () ->
              pool.send(LinkPool.Stream.CONTROL, ReplicationFormat.HEARTBEAT, request.get(), this),
          RETRY_NANOS,
          TimeUnit.NANOSECONDS);
    }
  }
}
