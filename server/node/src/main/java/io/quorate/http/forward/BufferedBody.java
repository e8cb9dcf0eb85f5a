package io.quorate.http.forward;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.quorate.http.exchange.Exchange;
import io.quorate.http.wire.NodeLoad;
import io.quorate.replication.api.BodyParts;
import java.util.ArrayDeque;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/**
 * A large response body that is received completely before its client gets any of it. A slow client
 * then holds memory of this node, but neither the leader's memory nor a connection to the leader.
 * Owned by the event loop that both connections share.
 */
final class BufferedBody implements BodyParts {

  private final Exchange exchange;
  private final NodeLoad load;
  private final ArrayDeque<byte[]> pieces = new ArrayDeque<>();
  private long length;

  /** Invariant: 0 once the body is complete, because the client's connection then counts it. */
  private long chargedBytes;

  private boolean discarded;

  BufferedBody(Exchange exchange, NodeLoad load) {
    this.exchange = exchange;
    this.load = load;
  }

  /** Copies these bytes. If they do not fit, the whole body is discarded. */
  void add(ByteBuf piece) {
    int bytes = piece.readableBytes();
    length += bytes;
    if (discarded || bytes == 0) {
      return;
    }
    if (load.admitsMoreOfRelayed(exchange, chargedBytes)) {
      charge(bytes);
      pieces.add(ByteBufUtil.getBytes(piece));
    } else {
      close();
    }
  }

  /** Marks the end of the body. The caller passes the body on at once. */
  void end() {
    charge(-chargedBytes);
  }

  private void charge(long bytes) {
    chargedBytes += bytes;
    load.addResponseBytes(bytes);
    exchange.traffic().addRetained(bytes);
  }

  boolean isDiscarded() {
    return discarded;
  }

  @Override
  public CompletionStage<@Nullable ByteBuf> next() {
    byte[] piece = pieces.poll();
    return CompletableFuture.completedFuture(piece == null ? null : Unpooled.wrappedBuffer(piece));
  }

  @Override
  public long length() {
    return length;
  }

  @Override
  public long retainedBytes() {
    return length;
  }

  @Override
  public void close() {
    discarded = true;
    pieces.clear();
    charge(-chargedBytes);
  }
}
