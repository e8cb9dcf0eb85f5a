package io.quorate.replication.link;

import io.netty.buffer.ByteBuf;
import io.netty.channel.EventLoop;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.quorate.replication.format.Formats;
import io.quorate.replication.format.ReplicationFormat;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Waits until a node answers that is to come, before anything changes for the others. It may only
 * just have been started. Owned by the leader's loop.
 */
final class JoinProbe implements LinkConnectionHandler.Exchange {

  private static final long AGAIN_NANOS = TimeUnit.MILLISECONDS.toNanos(250);

  private final EventLoop loop;
  private final LinkPool pool;
  private final Supplier<ByteBuf> question;
  private final long deadlineNanos;

  /** Completes with why the node cannot come, worded to follow its URL, or else empty. */
  private final CompletableFuture<Optional<String>> answers = new CompletableFuture<>();

  JoinProbe(EventLoop loop, LinkPool pool, Supplier<ByteBuf> question, long deadlineNanos) {
    this.loop = loop;
    this.pool = pool;
    this.question = question;
    this.deadlineNanos = deadlineNanos;
  }

  CompletableFuture<Optional<String>> await() {
    pool.send(ReplicationFormat.HEARTBEAT, question.get(), this);
    loop.schedule(this::look, AGAIN_NANOS, TimeUnit.NANOSECONDS);
    return answers;
  }

  private void look() {
    if (!answers.isDone()) {
      pool.expire(System.nanoTime());
      loop.schedule(this::look, AGAIN_NANOS, TimeUnit.NANOSECONDS);
    }
  }

  private void end(Optional<String> unfit) {
    if (answers.complete(unfit)) {
      pool.closeAll();
    }
  }

  @Override
  public long timeoutNanos() {
    return Math.max(0, deadlineNanos - System.nanoTime());
  }

  @Override
  public void sent() {}

  @Override
  public void answered(LinkResponse response) {
    int status = response.status();
    ByteBuf body = response.body();
    // A node with other settings refuses with a reply, and the election says which they are.
    boolean replies =
        status == HttpResponseStatus.OK.code() || status == HttpResponseStatus.CONFLICT.code();
    if (!replies || !body.isReadable()) {
      again("answers " + status + ", not as a node that this one may lead");
    } else if (Formats.knowsThatNodesChange(body.readUnsignedByte())) {
      end(Optional.empty());
    } else {
      end(Optional.of("is of an earlier release: upgrade it first"));
    }
  }

  @Override
  public void failed(Throwable cause) {
    if (cause instanceof ForeignNodeException) {
      again(String.valueOf(cause.getMessage()));
    } else {
      again("does not answer");
    }
  }

  private void again(String unfit) {
    if (System.nanoTime() + AGAIN_NANOS >= deadlineNanos) {
      end(Optional.of(unfit));
    } else {
      loop.schedule(
          () -> pool.send(ReplicationFormat.HEARTBEAT, question.get(), this),
          AGAIN_NANOS,
          TimeUnit.NANOSECONDS);
    }
  }
}
