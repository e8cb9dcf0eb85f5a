package io.quorate.http.exchange;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.quorate.replication.api.BodyParts;
import java.util.Iterator;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/** A streamed body, each of whose pieces is encoded in its turn. */
public record PacedBody(TurnQueue queue, Iterator<byte[]> pieces, long retainedBytes)
    implements BodyParts {

  /** Pieces go before new requests, so that few results are in memory however many wait. */
  private static final int EARLIER_STEPS = 1;

  @Override
  public CompletionStage<@Nullable ByteBuf> next() {
    if (!pieces.hasNext()) {
      return CompletableFuture.completedFuture(null);
    }
    return CompletableFuture.<@Nullable ByteBuf>supplyAsync(
        () -> Unpooled.wrappedBuffer(pieces.next()), step -> queue.submit(EARLIER_STEPS, step));
  }

  @Override
  public void close() {}
}
